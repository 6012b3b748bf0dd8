package ledger

import (
	"cmp"
	"encoding/binary"
	"iter"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/store"
)

const defaultLimit = 100

// paging holds the query parameters that select a page of a list.
type paging struct {
	Cursor api.Cursor  `query:"cursor" doc:"The nextCursor of the page before"`
	Limit  api.Integer `query:"limit" validate:"min=1,max=1000" doc:"100 unless given"`
}

// checkUnpaged rejects a request that has a cursor or a limit. It applies to formats such as CSV, which are returned as one
// file without pages.
func (p paging) checkUnpaged() *api.Violation {
	if len(p.Cursor) > 0 || p.Limit.Value != 0 {
		return &api.Violation{Field: "format", Reason: "must be json if cursor or limit is given: the other formats have no pages"}
	}
	return nil
}

// ordered holds the query parameter of a list that can also be read in reverse.
type ordered struct {
	Order string `query:"order" validate:"omitempty,oneof=asc desc" doc:"desc is the exact reverse of asc, which is usual. Send it with every page"`
}

func (o ordered) order() store.Order { return o.Order == "desc" }

// maxPageBytes is the approximate size of postings and texts at which a page ends early.
const maxPageBytes = 4 << 20

// sized is an item whose size varies widely. Its method estimates that size in bytes.
type sized interface{ size() int }

// page returns one page of rows, and the cursor of the next page. The function show converts a row, and returns false to leave
// it out. A page examines at most ledger.MaxExamined rows and ends after maxPageBytes, so even a short page may have a next one.
func page[At, Row, View any](c *api.Call, p paging, rows iter.Seq2[At, Row], cursor func(At) api.Cursor, show func(Row) (View, bool)) (items []View, next api.Cursor) {
	items, next, examined := fill(p, rows, cursor, show)
	c.Examined(examined)
	return items, next
}

func fill[At, Row, View any](p paging, rows iter.Seq2[At, Row], cursor func(At) api.Cursor, show func(Row) (View, bool)) (items []View, next api.Cursor, examined int) {
	items = []View{}
	size := 0
	var last api.Cursor
	for at, row := range rows {
		view, fits := show(row)
		exceedsLimit := fits && len(items) == int(cmp.Or(p.Limit.Value, defaultLimit))
		isBudgetSpent := examined == ledger.MaxExamined || size > maxPageBytes
		if exceedsLimit || isBudgetSpent {
			return items, last, examined
		}
		if examined, last = examined+1, cursor(at); fits {
			items = append(items, view)
			if item, varies := any(view).(sized); varies {
				size += item.size()
			}
		}
	}
	return items, nil, examined
}

func storeCursor(at store.Cursor) api.Cursor { return append(api.Cursor(nil), at...) }

func positionCursor(at ledger.Position) api.Cursor {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint32(nil, uint32(at.Day)), at.Height)
}

// span returns the part of a period that follows the cursor, or the whole period if there is no cursor.
func (p paging) span(days period, order store.Order) (book.Span, error) {
	whole := book.Days(days.first, cmp.Or(days.last, ledger.LastDay), order)
	if len(p.Cursor) == 0 {
		return whole, nil
	}
	if len(p.Cursor) != 12 {
		return whole, errCursor
	}
	at := ledger.Position{Day: ledger.Day(binary.BigEndian.Uint32(p.Cursor)), Height: binary.BigEndian.Uint64(p.Cursor[4:])}
	isBeyond := order == store.Descending && at.Day >= whole.Before.Day
	if at.Day < days.first || at.Day > ledger.LastDay || at.Height > 1<<62 || isBeyond {
		return whole, errCursor
	}
	return whole.Past(at), nil
}

var errCursor = api.Invalid("cursor", "must be a nextCursor that this list has returned")

func (t transactionView) size() int {
	bytes := len(t.Description) + len(t.Metadata) + len(t.Balances)
	for _, p := range t.Postings {
		bytes += len(p.Debit) + len(p.Credit) + 50
	}
	return bytes
}

func (h holdView) size() int { return len(h.Description) + len(h.Metadata) + 50*len(h.Captures) }

func (a accountView) size() int { return len(a.Metadata) }

func (c caseView) size() int { return (len(c.Hits) + len(c.Alerts) + len(c.Decisions)) << 10 }

func (e eventView) size() int {
	if data, varies := e.Data.(sized); varies {
		return data.size()
	}
	return 0
}
