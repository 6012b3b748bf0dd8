package auth

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"coffer/http/api"
	"coffer/http/api/auth"
)

func TestWhichCookiesHold(t *testing.T) {
	signer, err := auth.NewTokens(auth.Options{Secret: make([]byte, auth.MinSecret), Lifetime: func() time.Duration { return accessLife }})
	if err != nil {
		t.Fatal(err)
	}
	a := &area{tokens: signer}
	for _, c := range []struct {
		url, name string
		age       time.Duration
		want      string // the user, or why there is none
	}{
		{"http://bank.example/api/v1/me", "vtz_access", 14 * time.Minute, "usr_1"},
		{"http://bank.example/api/v1/me", "vtz_access", 15 * time.Minute, "token_expired"},
		{"http://bank.example/api/v1/notifications/stream", "vtz_access", time.Hour, "usr_1"},
		{"https://bank.example/api/v1/me", "__Host-vtz_access", 0, "usr_1"},
		{"https://bank.example/api/v1/me", "vtz_access", 0, ""},
	} {
		token, err := signer.Issue(auth.Claims{Subject: "usr_1", Session: "ses_1", Issued: time.Now().Add(-c.age)})
		if err != nil {
			t.Fatal(err)
		}
		r := httptest.NewRequest(http.MethodGet, c.url, nil)
		r.AddCookie(&http.Cookie{Name: c.name, Value: token})
		who, err := a.byCookie(r)
		got := who.ID
		if problem, refused := err.(*api.Problem); refused {
			got = problem.Code
		}
		if got != c.want {
			t.Errorf("%+v: got %q, %v", c, got, err)
		}
	}
}
