package changes

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/store"
)

// cursor names the last event that a reader has. Exports keep cursors for good, so every later release must read this format.
type cursor struct {
	book.Position         // its Height is that of the last new transaction up to that event
	digest        [8]byte // tells the event from another at the same time, in another history
}

const cursorBytes = 24

func (c cursor) String() string {
	raw := binary.BigEndian.AppendUint64(nil, uint64(c.At))
	raw = binary.BigEndian.AppendUint64(raw, c.Height)
	return base64.RawURLEncoding.EncodeToString(append(raw, c.digest[:]...))
}

// resume returns the cursor that a text stands for, if the ledger has its event. An empty text is the beginning.
func resume(v *store.View, l book.Ledger, field, text string) (cursor, error) {
	if text == "" {
		return cursor{Position: book.Position{At: max(0, l.CreatedAt-1)}}, nil
	}
	raw, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || len(raw) != cursorBytes || raw[0] >= 1<<6 {
		return cursor{}, api.Invalid(field, "must be a cursor that an earlier page of this list has returned")
	}
	c := cursor{digest: [8]byte(raw[16:])}
	c.At = store.Time(binary.BigEndian.Uint64(raw))
	c.Height = binary.BigEndian.Uint64(raw[8:])
	e, found := c.event(v, l)
	if !found || c.Height > ledger.Size(v) || digestOf(v, &e) != c.digest {
		return cursor{}, ErrDiverged
	}
	return c, nil
}

func (c cursor) event(v *store.View, l book.Ledger) (book.Event, bool) {
	e, found := book.Feed{Ledger: l}.At(v, c.At)
	if !found || !l.BuiltIn() || e.Type != book.TransactionCreated {
		return e, found
	}
	e.Height = c.Height // Entries of the first release may share their times.
	return e, c.Height > 0
}

// digestOf covers only what neither an erasure nor a new data key changes.
func digestOf(v *store.View, e *book.Event) [8]byte {
	entry := ""
	if e.Type == book.TransactionCreated {
		entry = ledger.FactAt(v, e.Height-1).ID
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %d %d %d %s %s", e.Ledger, e.At, e.Type, e.Height, e.Subject, entry))
	return [8]byte(sum[:8])
}
