package listen

import (
	"bufio"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

const readTimeout = time.Minute

// visitor is the one client of a server that waits for as long as the body of a request says.
type visitor struct {
	net.Conn
	t       *testing.T
	answers *bufio.Reader
	ended   chan struct{} // gets a value when a request's context has ended
}

func visit(t *testing.T, encrypted bool, idleTimeout time.Duration) *visitor {
	v := &visitor{t: t, ended: make(chan struct{}, 10)}
	server := httptest.NewUnstartedServer(MarkBusy(http.HandlerFunc(v.serve)))
	room := LimitConnections(server.Listener, 1)
	server.Listener = room
	server.Config.ConnContext = room.Name
	server.Config.ConnState = room.Watch
	server.Config.ReadTimeout = readTimeout
	server.Config.IdleTimeout = idleTimeout
	var err error
	if encrypted {
		server.StartTLS()
		v.Conn, err = tls.Dial("tcp", room.Addr().String(), server.Client().Transport.(*http.Transport).TLSClientConfig)
	} else {
		server.Start()
		v.Conn, err = net.Dial("tcp", room.Addr().String())
	}
	t.Cleanup(server.Close)
	check(t, err)
	t.Cleanup(func() { _ = v.Close() })
	check(t, v.SetDeadline(time.Now().Add(2*time.Minute)))
	v.answers = bufio.NewReader(v)
	return v
}

func (v *visitor) serve(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/refused" {
		w.WriteHeader(http.StatusUnauthorized)
		return
	}
	body, _ := io.ReadAll(r.Body)
	wait, _ := time.ParseDuration(string(body))
	select {
	case <-time.After(wait):
		w.Header().Set("Method", r.Method)
	case <-r.Context().Done():
		v.ended <- struct{}{}
	}
}

// request takes a duration of four characters.
func request(wait string) string {
	return "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 4\r\n\r\n" + wait
}

func (v *visitor) ask(wait string) {
	_, err := io.WriteString(v, request(wait))
	check(v.t, err)
}

func (v *visitor) answer() *http.Response {
	v.t.Helper()
	answer, err := http.ReadResponse(v.answers, nil)
	check(v.t, err)
	check(v.t, answer.Body.Close())
	return answer
}

func (v *visitor) wantAnswer() {
	v.t.Helper()
	answer := v.answer()
	if answer.Header.Get("Method") != http.MethodPost {
		v.t.Fatalf("the answer is %s, %v", answer.Status, answer.Header)
	}
}

func TestAClientThatLeavesEndsItsRequest(t *testing.T) {
	for _, encrypted := range []bool{false, true} {
		for _, before := range []string{"0.0s", "0.1s"} {
			v := visit(t, encrypted, time.Minute)
			v.ask(before)
			v.wantAnswer()
			v.ask("020s")
			check(t, v.Close())
			select {
			case <-v.ended:
			case <-time.After(15 * time.Second):
				t.Errorf("the request goes on; TLS is %t", encrypted)
			}
		}
	}
}

func TestAConnectionLosesNoByteAndStillTimesOut(t *testing.T) {
	for _, encrypted := range []bool{false, true} {
		v := visit(t, encrypted, time.Minute)
		v.ask("0.2s")
		<-time.After(100 * time.Millisecond)
		v.ask("0.1s")
		v.ask("0.1s")
		for range 3 {
			v.wantAnswer()
		}
		v.ask("0.1s")
		v.wantAnswer()

		v = visit(t, encrypted, 25*time.Millisecond)
		v.ask("0.1s")
		v.wantAnswer()
		_, err := v.answers.ReadByte()
		if err != io.EOF {
			t.Errorf("an idle connection ends with %v", err)
		}
	}
}

// A cancelled context would fail every later write of that connection.
func TestPipelinedRequestsSpoilNoLaterOne(t *testing.T) {
	for range 10 {
		v := visit(t, false, time.Minute)
		const quick = 100
		_, err := io.WriteString(v, request("60ms")+strings.Repeat("GET / HTTP/1.1\r\nHost: a\r\n\r\n", quick))
		check(t, err)
		for range 1 + quick {
			v.answer()
		}
		for range 2 {
			v.ask("10ms")
			v.wantAnswer()
		}
	}
}

// The client sends no body before it has 100 Continue, so a server that waited for one would wait for its timeout.
func TestARefusalDoesNotWaitForABodyThatWasNeverAskedFor(t *testing.T) {
	v := visit(t, false, time.Minute)
	check(t, v.SetDeadline(time.Now().Add(readTimeout/2)))
	_, err := io.WriteString(v, "POST /refused HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\nContent-Length: 4\r\n\r\n")
	check(t, err)
	if status := v.answer().StatusCode; status != http.StatusUnauthorized {
		t.Errorf("the status is %d", status)
	}
}
