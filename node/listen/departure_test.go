package listen

import (
	"bufio"
	"context"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"
)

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
	server.Config.ReadTimeout = time.Minute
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
	body, _ := io.ReadAll(r.Body)
	wait, _ := time.ParseDuration(string(body))
	select {
	case <-time.After(wait):
		w.Header().Set("Method", r.Method)
	case <-r.Context().Done():
		v.ended <- struct{}{}
	}
}

// ask takes a duration of four characters.
func (v *visitor) ask(wait string) {
	_, err := io.WriteString(v, "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 4\r\n\r\n"+wait)
	check(v.t, err)
}

func (v *visitor) wantAnswer() {
	v.t.Helper()
	answer, err := http.ReadResponse(v.answers, nil)
	check(v.t, err)
	check(v.t, answer.Body.Close())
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

func TestAWatchedConnectionLosesNoByteAndStillTimesOut(t *testing.T) {
	for _, encrypted := range []bool{false, true} {
		v := visit(t, encrypted, time.Minute)
		v.ask("0.2s")
		<-time.After(4 * watchAfter)
		v.ask("0.1s")
		v.ask("0.1s")
		for range 3 {
			v.wantAnswer()
		}
		v.ask("0.1s")
		v.wantAnswer()

		v = visit(t, encrypted, watchAfter)
		v.ask("0.1s")
		v.wantAnswer()
		_, err := v.answers.ReadByte()
		if err != io.EOF {
			t.Errorf("an idle connection ends with %v", err)
		}
	}
}

// On a busy machine, net/http may set its past deadline while a look waits. To cancel then would
// fail every later write of that connection.
func TestADeadlineAtTheEndOfASlowRequestIsNoDeparture(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		socket, client := net.Pipe()
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		d := &departure{socket: socket, cancel: cancel}
		d.watch()
		time.Sleep(2 * watchAfter)
		check(t, socket.SetReadDeadline(time.Unix(1, 0)))
		synctest.Wait()
		if ctx.Err() != nil {
			t.Fatal("the requests of a client that is still there are cancelled")
		}

		check(t, socket.SetReadDeadline(time.Time{}))
		d.watch()
		time.Sleep(2 * watchAfter)
		check(t, client.Close())
		synctest.Wait()
		if ctx.Err() == nil {
			t.Error("the request of a client that has left goes on")
		}
	})
}
