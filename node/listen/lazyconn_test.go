package listen

import (
	"bytes"
	"errors"
	"io"
	"net"
	"os"
	"testing"
	"time"
)

const moment = 20 * time.Millisecond

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// lazyPipe has a socket whose deadlines are a moment away.
func lazyPipe(t *testing.T) (*lazyConn, net.Conn) {
	near, far := net.Pipe()
	t.Cleanup(func() { _ = near.Close() })
	c := newLazyConn(near)
	check(t, c.SetDeadline(time.Now().Add(moment)))
	for _, d := range []*deadline{&c.reading, &c.writing} {
		d.begin()
		d.end(nil)
	}
	return c, far
}

func TestADeadlineThatWasMovedAwayCutsNothing(t *testing.T) {
	for _, later := range []time.Time{{}, time.Now().Add(time.Hour)} {
		c, far := lazyPipe(t)
		check(t, c.SetDeadline(later))
		go func() {
			var echo bytes.Buffer
			for range 2 {
				_, _ = io.CopyN(&echo, far, 2)
				<-time.After(2 * moment)
			}
			_, _ = echo.WriteTo(far)
			_ = far.Close()
		}()
		n, err := c.Write([]byte("abcd"))
		check(t, err)
		echo, err := io.ReadAll(c)
		if n != 4 || string(echo) != "abcd" || err != nil {
			t.Errorf("%d bytes come back as %q, %v", n, echo, err)
		}
	}
}

func TestASlowClientTimesOutAtItsDeadline(t *testing.T) {
	for _, call := range []func(*lazyConn, []byte) (int, error){(*lazyConn).Read, (*lazyConn).Write} {
		c, _ := lazyPipe(t)
		end := time.Now().Add(3 * moment)
		check(t, c.SetDeadline(end))
		_, err := call(c, make([]byte, 1))
		if !errors.Is(err, os.ErrDeadlineExceeded) || time.Now().Before(end) {
			t.Errorf("%v, with %v left", err, time.Until(end))
		}
		check(t, c.SetDeadline(time.Time{}))
		time.AfterFunc(moment, func() { _ = c.SetDeadline(time.Unix(1, 0)) })
		_, err = call(c, make([]byte, 1))
		if !errors.Is(err, os.ErrDeadlineExceeded) {
			t.Errorf("a deadline that is set during the call gives %v", err)
		}
	}
}
