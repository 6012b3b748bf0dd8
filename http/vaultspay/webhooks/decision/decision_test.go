package decision

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"coffer/http/api"
)

func TestOnlyAClearAnswerInTimeDecides(t *testing.T) {
	for _, c := range []struct {
		status int // 0 never answers
		body   string
		want   Verdict
	}{
		{200, `{"approved":true,"more":1}`, Verdict{Answered: true, Approved: true}},
		{200, `{"approved":false,"reason":"budget"}`, Verdict{Answered: true, Reason: "budget"}},
		{200, `{"approved":false,"reason":7}`, Verdict{Answered: true}},
		{200, `{"approved":false,"approved":true}`, Verdict{}},
		{200, `{"approved":"true"}`, Verdict{}},
		{200, `{}`, Verdict{}},
		{200, strings.Repeat(" ", maxAnswerBytes) + `{"approved":true}`, Verdict{}},
		{201, `{"approved":true}`, Verdict{}},
		{0, ``, Verdict{}},
	} {
		partner := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			if c.status == 0 {
				<-r.Context().Done()
				return
			}
			at, mac, _ := strings.Cut(strings.TrimPrefix(r.Header.Get("VaultsPay-Signature"), "t="), ",v1=")
			if at != "1700" || mac != api.MAC("secret", at, body) || r.Header.Get("VaultsPay-Event") != "card.authorization.request" {
				t.Errorf("asked with %v", r.Header)
			}
			w.WriteHeader(c.status)
			_, _ = io.WriteString(w, c.body)
		}))
		to := target{partner.URL, []string{"secret"}, time.Minute, time.Unix(1700, 0)}
		if c.status == 0 {
			to.timeout = 20 * time.Millisecond
		}
		if got := to.ask(t.Context(), partner.Client(), 1, api.Empty{}); got != c.want {
			t.Errorf("%d %.40s gives %+v", c.status, c.body, got)
		}
		partner.Close()
	}
}

func FuzzVerdict(f *testing.F) {
	f.Add(`{"approved":false,"reason":"` + strings.Repeat("é", 200) + `"}`)
	f.Fuzz(func(t *testing.T, body string) {
		v := read(strings.NewReader(body))
		if v.Approved && !strings.Contains(body, "true") || !utf8.ValidString(v.Reason) || utf8.RuneCountInString(v.Reason) > maxReasonRunes {
			t.Errorf("%q gives %+v", body, v)
		}
	})
}
