package node

import (
	"bufio"
	"net"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// visitor is a client with one connection to a node.
type visitor struct {
	net.Conn
	answers *bufio.Reader
}

func visit(t *testing.T, h *hosted) *visitor {
	t.Helper()
	conn, err := net.Dial("tcp", strings.TrimPrefix(h.URL(), "http://"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	return &visitor{conn, bufio.NewReader(conn)}
}

// asks sends a request, or the beginning of one, and returns the status in time.
func (v *visitor) asks(text string, patience time.Duration) int {
	_, _ = v.Write([]byte(text))
	_ = v.SetReadDeadline(time.Now().Add(patience))
	answer, err := http.ReadResponse(v.answers, nil)
	if err != nil {
		return 0
	}
	_ = answer.Body.Close()
	return answer.StatusCode
}

const (
	whole = "GET /livez HTTP/1.1\r\nHost: coffer\r\n\r\n"
	// patient waits for state that is not there.
	patient = "GET /api/veilnetx-ledger/head HTTP/1.1\r\nHost: coffer\r\nCoffer-Consistency: session\r\nCoffer-Min-Index: 1:999999\r\n\r\n"
	begun   = "POST /api/auth/login HTTP/1.1\r\nHost: coffer\r\nContent-Type: application/json\r\nContent-Length: 2\r\n\r\n{"
)

// roomTimeout is how long a client waits for room. It ends before the server would cut a slow body.
const roomTimeout = 25 * time.Second

// TestIdleConnectionsMakeRoom: who is connected for nothing keeps nobody out.
func TestIdleConnectionsMakeRoom(t *testing.T) {
	h := mustHost(t, filepath.Join(t.TempDir(), "data"), func(c *Config) { c.Connections = 4 })
	defer h.end(t)
	for range 20 {
		if status := visit(t, h).asks(whole, roomTimeout); status != 200 {
			t.Fatalf("status %d", status)
		}
	}
}

// TestHalfARequestKeepsNobodyOut: who sends the beginning of a body, and waits, makes
// room as well.
func TestHalfARequestKeepsNobodyOut(t *testing.T) {
	h := mustHost(t, filepath.Join(t.TempDir(), "data"), func(c *Config) { c.Connections = 4 })
	defer h.end(t)
	for range 8 {
		slow := visit(t, h)
		slow.asks(begun, 20*time.Millisecond)
		defer slow.Close()
	}
	customer := visit(t, h)
	if status := customer.asks(whole, roomTimeout); status != 200 {
		t.Errorf("the customer is answered with %d", status)
	}
	if status := customer.asks(begun+"}", patience); status != 400 {
		t.Errorf("a request with a body is answered with %d", status)
	}
}

// TestMoreConnectionsThanAllowedWait: requests under way are never cut for others.
func TestMoreConnectionsThanAllowedWait(t *testing.T) {
	eventually(t, "a third connection meets two busy ones", func() bool { return thirdConnectionWaits(t) })
}

// thirdConnectionWaits returns false if the first two requests may have timed out before the third was judged.
func thirdConnectionWaits(t *testing.T) bool {
	h := mustHost(t, filepath.Join(t.TempDir(), "data"), func(c *Config) { c.Connections = 2 })
	defer h.end(t)
	busy := []*visitor{visit(t, h), visit(t, h)}
	began := time.Now()
	tooLate := func() bool { return time.Since(began) >= sessionWait }
	for _, v := range busy {
		v.asks(patient, 0)
	}
	eventually(t, "both requests are under way", func() bool {
		return h.scrape(t)["coffer_http_inflight"] == 2 || tooLate()
	})
	third := visit(t, h)
	status := third.asks(whole, 100*time.Millisecond)
	if tooLate() {
		return false
	}
	if status != 0 {
		t.Errorf("the third connection was answered with %d", status)
	}
	_ = busy[0].Close()
	third.answers.Reset(third) // a deadline that passed ends it
	if status := third.asks("", patience); status != 200 {
		t.Errorf("status %d once there was room", status)
	}
	_ = busy[1].Close()
	return true
}

func TestATooLongDataDirectoryIsExplained(t *testing.T) {
	_, err := host(t, filepath.Join(t.TempDir(), strings.Repeat("d", 110)))
	if err == nil || !strings.Contains(err.Error(), "the limit is 103") {
		t.Errorf("the start says %v", err)
	}
}
