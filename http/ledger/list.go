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

const usualLimit = 100

// paging is what every list takes.
type paging struct {
	Cursor api.Cursor  `query:"cursor" doc:"The nextCursor of the page before"`
	Limit  api.Integer `query:"limit" validate:"min=1,max=1000" doc:"100 unless given"`
}

// checkWhole refuses pages of a format that is one file.
func (p paging) checkWhole() *api.Violation {
	if len(p.Cursor) > 0 || p.Limit.Value != 0 {
		return &api.Violation{Field: "format", Reason: "must be json where cursor or limit is given: the other formats have no pages"}
	}
	return nil
}

// ordered is what a list takes that can be read from its end.
type ordered struct {
	Order string `query:"order" validate:"omitempty,oneof=asc desc" doc:"desc is the exact reverse of asc, which is usual. Send it with every page"`
}

func (o ordered) order() store.Order { return o.Order == "desc" }

// pageWeight is about how many bytes of postings and texts end a page.
const pageWeight = 4 << 20

// weighty is an item whose size varies much.
type weighty interface{ weight() int }

// page fills a list from rows. Show returns false for a row that does not fit. A page looks at no more
// than ledger.MaxExamined rows and ends at pageWeight, so it may be short and still have a next one.
func page[At, Row, View any](c *api.Call, p paging, rows iter.Seq2[At, Row], cursor func(At) api.Cursor, show func(Row) (View, bool)) (items []View, next api.Cursor) {
	items, next, examined := fill(p, rows, cursor, show)
	c.Examined(examined)
	return items, next
}

func fill[At, Row, View any](p paging, rows iter.Seq2[At, Row], cursor func(At) api.Cursor, show func(Row) (View, bool)) (items []View, next api.Cursor, examined int) {
	items = []View{}
	weight := 0
	var last api.Cursor
	for at, row := range rows {
		view, fits := show(row)
		if fits && len(items) == int(cmp.Or(p.Limit.Value, usualLimit)) || examined == ledger.MaxExamined || weight > pageWeight {
			return items, last, examined
		}
		if examined, last = examined+1, cursor(at); fits {
			items = append(items, view)
			if item, varies := any(view).(weighty); varies {
				weight += item.weight()
			}
		}
	}
	return items, nil, examined
}

func storeCursor(at store.Cursor) api.Cursor { return append(api.Cursor(nil), at...) }

func positionCursor(at ledger.Position) api.Cursor {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint32(nil, uint32(at.Day)), at.Height)
}

// span is what the pages before have left of a period.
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

var errCursor = api.Invalid("cursor", "must be the nextCursor of this list")

func (t transactionView) weight() int {
	bytes := len(t.Description) + len(t.Metadata) + len(t.Balances)
	for _, p := range t.Postings {
		bytes += len(p.Debit) + len(p.Credit) + 50
	}
	return bytes
}

func (h holdView) weight() int { return len(h.Description) + len(h.Metadata) }

func (a accountView) weight() int { return len(a.Metadata) }

func (c caseView) weight() int { return (len(c.Hits) + len(c.Alerts) + len(c.Decisions)) << 10 }

func (e eventView) weight() int {
	if data, varies := e.Data.(weighty); varies {
		return data.weight()
	}
	return 0
}
