package api

import (
	"context"
	"net/http"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/store"
)

const (
	streamHeartbeat = 15 * time.Second // keeps proxies from ending a stream
	streamPause     = 50 * time.Millisecond
	streamWrite     = 10 * time.Second // a client that takes no more is dropped
	streamLife      = time.Hour        // then the client comes again, with a token that holds
)

// Stream is a result that goes on: server-sent events of what this node learns. Nothing
// is kept for a slow client, who goes on with what it has seen last.
type Stream struct {
	Services
	// Next appends the events that a view has more than the one before, in a bounded
	// number. More says that some are left.
	Next func(v *store.View, dst []byte) (events []byte, more bool, err error)
	// Last returns the events with which a stream ends whose caller is refused; may be nil.
	Last func(v *store.View) []byte
}

// Listeners counts the open streams of each user on one node. Its zero value is ready.
type Listeners struct {
	mu   sync.Mutex
	open map[string]int
}

// Join counts a stream, unless the caller has as many as are allowed.
func (l *Listeners) Join(c *Call, most int) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.open[c.actor.ID] >= most {
		return false
	}
	if l.open == nil {
		l.open = map[string]int{}
	}
	l.open[c.actor.ID]++
	return true
}

// Leave takes back what Join has counted.
func (l *Listeners) Leave(c *Call) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.open[c.actor.ID]--; l.open[c.actor.ID] == 0 {
		delete(l.open, c.actor.ID)
	}
}

// Respond sends events until the client leaves, the session or the role of the caller
// ends, or the node begins to stop.
func (s Stream) Respond(c *Call, w http.ResponseWriter) error {
	w.Header()["Content-Type"] = []string{"text/event-stream"}
	w.Header().Set("X-Accel-Buffering", "no") // else nginx holds events back
	if c.request.Method == http.MethodHead {
		return nil
	}
	connection := http.NewResponseController(c.writer)
	_ = connection.SetReadDeadline(time.Time{}) // that of the request would end the stream
	clearWriteTimeout(w)
	defer setWriteTimeout(w, streamWrite)
	ctx, cancel := context.WithTimeout(c.Context, streamLife)
	defer cancel()
	signal, forget := s.Watch()
	defer forget()
	heartbeat := time.NewTicker(streamHeartbeat)
	defer heartbeat.Stop()
	for buffer := []byte(nil); ; {
		var more bool
		var last []byte
		err := c.mux.options.Reader.Read(ctx, fsm.Stale, func(v *store.View) (err error) {
			if err = c.authorise(v); err == nil {
				buffer, more, err = s.Next(v, buffer[:0])
			} else if s.Last != nil && c.sent {
				last = s.Last(v)
			}
			return err
		})
		if len(last) > 0 {
			return push(connection, w, last)
		}
		if err != nil {
			return err
		}
		if len(buffer) > 0 {
			if err := push(connection, w, buffer); err != nil {
				return err
			}
		}
		if more {
			continue
		}
		select {
		case <-ctx.Done():
			return nil
		case <-s.Stopping:
			return nil
		case <-heartbeat.C:
			if err := push(connection, w, []byte(":\n\n")); err != nil {
				return err
			}
		case <-signal:
			<-time.After(streamPause) // many entries a second are not as many looks
		}
	}
}

// push sends bytes at once, or fails because the client does not take them.
func push(connection *http.ResponseController, w http.ResponseWriter, text []byte) error {
	setWriteTimeout(w, streamWrite)
	defer clearWriteTimeout(w)
	if _, err := w.Write(text); err != nil {
		return err
	}
	return connection.Flush()
}
