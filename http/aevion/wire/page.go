package wire

import (
	"encoding/binary"

	"coffer/http/api"
	"coffer/store"
)

// Page is the query of a list.
type Page struct {
	Cursor api.Cursor `query:"cursor" doc:"nextCursor of the page before"`
	Limit  int        `query:"limit" clamp:"50,200" doc:"Items per page, at most 200"`
}

// After is where the page begins.
func (p *Page) After() store.Cursor { return p.Cursor.Store() }

// Behind is where a page of a journal begins: behind the row with this number + 1, or
// at the newest one for 0.
func (p *Page) Behind() (uint64, error) {
	if len(p.Cursor) == 0 {
		return 0, nil
	}
	if len(p.Cursor) != 8 {
		return 0, store.ErrCursor
	}
	return binary.BigEndian.Uint64(p.Cursor), nil
}

// CursorBehind leads to the page behind a row of a journal.
func CursorBehind(number uint64) api.Cursor { return binary.BigEndian.AppendUint64(nil, number) }

// ShortPage is the query of a list that comes whole, up to 200 items, unless the caller names a limit.
type ShortPage struct {
	Cursor api.Cursor `query:"cursor" doc:"nextCursor of the page before"`
	Limit  int        `query:"limit" clamp:"200,200" doc:"Items per page, at most 200"`
}
