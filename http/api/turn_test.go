package api

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"coffer/http/api/binding"
	"coffer/http/api/budget"
)

type textRequest struct {
	Text *string `json:"text"`
}

// newDepot has room for two of the largest bodies, which come in every way there is. Its
// handlers call work once they have read theirs.
func newDepot(t *testing.T, work func(*Call) error) *Mux {
	spec := Spec{Summary: "Takes a body", Auth: Public, BodyLimit: MaxBodyLimit}
	parts := spec
	parts.Parts = []Part{{Name: "file", File: true, Limit: MaxBodyLimit}}
	b := newBank(t,
		Post("/json", func(c *Call, _ textRequest) (Empty, error) { return Empty{}, work(c) }, spec),
		Post("/parts", func(c *Call, _ Empty) (Empty, error) {
			c.BodyOf(c.Header("Link"))
			if err := c.Parts(func(*Arrived) error { return nil }); err != nil {
				return Empty{}, err
			}
			return Empty{}, work(c)
		}, parts),
		Unbound("POST", "/form", func(c *Call, r *http.Request) (Responder, error) {
			if _, err := io.Copy(io.Discard, r.Body); err != nil {
				return nil, Invalid("form", "cannot be read")
			}
			return Content{Media: "text/plain"}, work(c)
		}, spec))
	b.options.BodyBudget, b.options.Now, b.options.Logger = 1, time.Now, slog.New(slog.DiscardHandler)
	return b.mux()
}

// upload is a request under way. As on a connection, a read deadline in the past ends its body.
type upload struct {
	*httptest.ResponseRecorder
	client *io.PipeWriter
	done   chan struct{}
}

func (u *upload) SetReadDeadline(at time.Time) error {
	if at.Before(time.Now()) {
		return u.client.CloseWithError(os.ErrDeadlineExceeded)
	}
	return nil
}

// begin announces a length from an address, and sends some of the body.
func begin(t *testing.T, m *Mux, way string, from int, length int64, sent string, edits ...edit) *upload {
	body, client := io.Pipe()
	u := &upload{httptest.NewRecorder(), client, make(chan struct{})}
	r := httptest.NewRequestWithContext(t.Context(), "POST", "/api/money/"+way, body)
	r.RemoteAddr, r.ContentLength = fmt.Sprintf("203.0.113.%d:1", from), length
	r.Header.Set("Content-Type", map[string]string{"json": "application/json", "parts": "multipart/form-data; boundary=b"}[way])
	for _, change := range edits {
		change(r)
	}
	go func() {
		defer close(u.done)
		m.ServeHTTP(u, r)
		client.CloseWithError(nil)
	}()
	go func() {
		if _, err := io.WriteString(client, sent); err == nil && (length < 0 || length == int64(len(sent))) {
			client.CloseWithError(nil)
		}
	}()
	t.Cleanup(func() {
		client.CloseWithError(io.ErrUnexpectedEOF)
		<-u.done
	})
	synctest.Wait()
	return u
}

// is checks the status, which is 0 while there is no answer, and a part of the answer.
func (u *upload) is(t *testing.T, status int, says string) {
	t.Helper()
	synctest.Wait()
	select {
	case <-u.done:
		if u.Code != status || !strings.Contains(u.Body.String(), says) || status >= 429 && u.Header().Get("Retry-After") == "" {
			t.Fatalf("the answer is %d %v %s, want %d %s", u.Code, u.Header(), u.Body, status, says)
		}
	default:
		if status != 0 {
			t.Fatalf("there is no answer, want %d", status)
		}
	}
}

var (
	largeText = `{"text":"` + strings.Repeat("x", 2*SmallBody) + `"}`
	largeFile = "--b\r\nContent-Disposition: form-data; name=\"file\"\r\n\r\n" + largeText + "\r\n--b--\r\n"
)

// inDepot runs a test with a fake clock. Calls with the header Hold go on until release is closed.
func inDepot(t *testing.T, test func(t *testing.T, m *Mux, release chan struct{})) {
	var release chan struct{}
	m := newDepot(t, func(c *Call) error {
		if c.Header("Hold") != "" {
			<-release
			return nil
		}
		return c.Err()
	})
	synctest.Test(t, func(t *testing.T) {
		release, m.parsers = make(chan struct{}), make(chan struct{}, 1)
		test(t, m, release)
	})
}

func TestEveryLargeBodyWaitsItsTurnAndNoSmallOne(t *testing.T) {
	inDepot(t, func(t *testing.T, m *Mux, release chan struct{}) {
		fill := func(from int) { begin(t, m, "json", from, -1, largeText, header("Hold", "1")).is(t, 0, "") }
		fill(1)
		fill(2)
		ways := func() (all []*upload) {
			for way, body := range map[string]string{"json": largeText, "parts": largeFile, "form": largeText} {
				all = append(all, begin(t, m, way, 3, int64(len(body)), body), begin(t, m, way, 4, -1, body))
			}
			return all
		}
		refused := ways()
		begin(t, m, "json", 1, 2, "{}").is(t, 200, "")
		begin(t, m, "json", 1, -1, "{}").is(t, 200, "")
		time.Sleep(MaxTurnWait - time.Second)
		served := ways()
		time.Sleep(ReadTimeout) // The time of a call is long over.
		for i := range refused {
			refused[i].is(t, 503, "queued behind other large requests for 45 seconds")
			served[i].is(t, 0, "")
		}
		close(release)
		for _, u := range served {
			u.is(t, 200, "")
		}
	})
}

func TestOneCallerTakesOneShareAndABoundedLine(t *testing.T) {
	inDepot(t, func(t *testing.T, m *Mux, release chan struct{}) {
		var own []*upload
		for range 1 + budget.MaxWaitingOfOwner {
			own = append(own, begin(t, m, "json", 1, -1, largeText, header("Hold", "1")))
		}
		begin(t, m, "json", 1, -1, largeText).is(t, 429, "the limit of 64 queued")
		begin(t, m, "json", 2, -1, largeText).is(t, 200, "")
		begin(t, m, "parts", 1, -1, largeFile, header("Link", "of another user")).is(t, 200, "")
		close(release)
		for _, u := range own {
			u.is(t, 200, "")
		}
	})
}

func TestASlowBodyLosesItsTurnOnlyWhenOthersWait(t *testing.T) {
	inDepot(t, func(t *testing.T, m *Mux, _ chan struct{}) {
		for from := range 10 {
			begin(t, m, "json", 10+from, MaxBodyLimit, "") // Who only announces holds nothing.
		}
		begin(t, m, "json", 3, -1, largeText).is(t, 200, "")
		slow := begin(t, m, "form", 1, MaxBodyLimit, largeText)
		time.Sleep(BodyPace)
		slow.is(t, 0, "")
		steady := begin(t, m, "form", 2, MaxBodyLimit, strings.Repeat("x", MaxBodyLimit/2))
		time.Sleep(BodyPace / 2)
		next := begin(t, m, "json", 3, -1, largeText)
		time.Sleep(paceCheck)
		slow.is(t, 503, "within 20 seconds")
		next.is(t, 200, "")
		steady.is(t, 0, "")
	})
}

func TestBodiesThatWaitDoNotStallTheirHTTP2Connection(t *testing.T) {
	server := httptest.NewUnstartedServer(nil)
	m := newDepot(t, func(*Call) error { return nil })
	server.Config, server.EnableHTTP2 = NewHTTPServer(m, m.options.Logger), true
	server.StartTLS()
	defer server.Close()
	post := func(body io.Reader) {
		response, err := server.Client().Post(server.URL+"/api/money/form", "text/plain", body)
		if err != nil {
			t.Error(err)
			return
		}
		if err := response.Body.Close(); err != nil || response.StatusCode != http.StatusOK || response.ProtoMajor != 2 {
			t.Errorf("the answer is %s %s, %v", response.Proto, response.Status, err)
		}
	}
	post(strings.NewReader("opens the connection"))
	var all sync.WaitGroup
	body := make([]byte, 4*streamWindow)
	for range 40 {
		all.Go(func() { post(io.MultiReader(bytes.NewReader(body))) }) // Without a length, one has a turn at a time.
	}
	all.Wait()
}

func TestRefusalsNameTheirFigures(t *testing.T) {
	m := newDepot(t, func(*Call) error { return nil })
	members := `{"":0` + strings.Repeat(`,"":0`, binding.MaxMembers) + `}`
	do(t, m, "POST", "/api/money/json", members).is(t, 400, "reason", "must not have more than 250000 fields")
	do(t, m, "POST", "/api/money/transfer", members[:BodyLimit+1], as("usr_ann")).is(t, 413, "reason", "must have at most 1048576 bytes")
	do(t, m, "GET", "/api/money/stats?"+strings.Repeat("x", MaxURL), "").is(t, 414, "reason", "must have at most 8192 bytes")
	if p := ProblemOf(ErrTooLarge, true); p.Limit != MaxCommand {
		t.Errorf("a command that is too large names %d", p.Limit)
	}
}

func TestAnEarlyRefusalDoesNotWaitForTheBody(t *testing.T) {
	server := httptest.NewServer(newDepot(t, func(*Call) error { return nil }))
	defer server.Close()
	connection, err := net.Dial("tcp", server.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = connection.Close() }()
	_ = connection.SetDeadline(time.Now().Add(ReadTimeout / 2))
	_, _ = io.WriteString(connection, "POST /nowhere HTTP/1.1\r\nHost: bank\r\nExpect: 100-continue\r\nContent-Length: 100000\r\n\r\n")
	if line, err := bufio.NewReader(connection).ReadString('\n'); !strings.Contains(line, " 404 ") {
		t.Errorf("answer %q, error %v", line, err)
	}
}
