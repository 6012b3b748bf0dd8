package listen

import (
	"io"
	"net/http"
	"time"
)

// lastBytes is how long the end of an answer over HTTP/2 may take to leave, which no
// hook of net/http tells.
const lastBytes = 250 * time.Millisecond

// MarkBusy marks a connection as busy once all of a request has come: who sends half
// of one, and waits, must not keep others out.
func MarkBusy(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if client, _ := r.Context().Value(connectionKey{}).(*connection); client != nil {
			body := &arriving{ReadCloser: r.Body, client: client, stream: r.ProtoMajor > 1}
			defer body.answered()
			if r.ContentLength == 0 {
				body.arrived()
			} else {
				// net/http looks at the body of its own request to learn whether an early
				// refusal must wait for the rest. So the wrapped body goes into a copy.
				body.request = *r
				body.request.Body = body
				r = &body.request
			}
			client.room.underWay.Add(1)
			defer client.room.underWay.Add(-1)
			client.room.endStage()
		}
		next.ServeHTTP(w, r)
	})
}

// arriving is the body of a request on its way.
type arriving struct {
	io.ReadCloser
	request http.Request // the copy that the handler gets
	client  *connection
	stream  bool // of HTTP/2
	counted bool // among the streams of the client
}

func (b *arriving) Read(p []byte) (n int, err error) {
	if n, err = b.ReadCloser.Read(p); err == io.EOF {
		b.arrived()
	}
	return n, err
}

func (b *arriving) arrived() {
	switch {
	case !b.stream:
		b.client.busy.Store(true)
	case !b.counted:
		b.counted = true
		b.client.streams.Add(1)
	}
}

func (b *arriving) answered() {
	if !b.counted {
		return
	}
	time.AfterFunc(lastBytes, func() {
		b.client.streams.Add(-1)
		b.client.room.wake()
	})
}
