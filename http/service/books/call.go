package books

import (
	"io"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/http/api"
	"coffer/store"
)

// Read is Call.Read for what needs the index of lines. While that is not ready it tries again for a
// second, in which a short history is dated in a new time zone.
func Read(c *api.Call, read func(*store.View) error) error {
	for try := 0; ; try++ {
		err := c.Read(read)
		if !ledger.ErrNotReady.Is(err) {
			return err
		}
		if try == 40 {
			return ledger.ErrNotReady.With(fsm.Number(api.RetryAfterDetail, 10))
		}
		select {
		case <-time.After(25 * time.Millisecond):
		case <-c.Done():
			return c.Err()
		}
	}
}

// Download is the report as the answer to a call.
func (r Request) Download(books Source) api.Flow {
	return api.Flow{Media: r.Media(), Name: r.FileName(), Write: func(to io.Writer) error { return r.Write(to, books) }}
}
