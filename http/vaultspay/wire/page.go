package wire

import (
	"cmp"
	"slices"
	"sort"

	"coffer/fsm/serial"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/store"
)

// Paging is the query of a list, to be embedded beside its filters.
type Paging struct {
	Page    ID        `query:"page" validate:"max=1000000000"`
	PerPage ID        `query:"perPage" validate:"max=100" doc:"20 unless given"`
	Start   api.Bound `query:"startDate" doc:"Or a date, in the time zone of limits and settlement"`
	End     api.Bound `query:"endDate" doc:"Likewise; inclusive"`
}

// Unpaged is the query of a list that always comes whole. Filters are refused, as on all lists.
type Unpaged struct {
	Page    string `query:"page" doc:"Ignored"`
	PerPage string `query:"perPage" doc:"Ignored"`
}

// Dates are the first and the last moment that a list shows; zero is no bound.
type Dates struct{ First, Last store.Time }

// Dates gives a date the meaning that it has for limits and settlement.
func (p Paging) Dates(r store.Reader) Dates {
	offset := settings.DayOffset.Of(r)
	return Dates{p.Start.First(offset), p.End.Last(offset)}
}

// Covers tells that a time is between the dates.
func (d Dates) Covers(at store.Time) bool { return at >= d.First && (d.Last == 0 || at <= d.Last) }

// Window is how many rows lie before the page, and how many it holds at most.
func (p Paging) Window() (skip, size int) {
	size = int(cmp.Or(p.PerPage, 20))
	return int(cmp.Or(p.Page, 1)-1) * size, size
}

// Pagination says where a page stands.
type Pagination struct {
	CurrentPage int    `json:"currentPage"`
	PerPage     int    `json:"perPage"`
	TotalPages  int    `json:"totalPages"`
	TotalCount  int    `json:"totalCount"`
	Sort        string `json:"sort"`
}

// List is the result of a route with Paging.
type List[View any] struct {
	Whole      `json:"-"`
	Data       []View     `json:"data"`
	Pagination Pagination `json:"pagination"`
}

// ListOf is a page that its caller has cut by Paging.Window, of so many rows in all.
func ListOf[View any](p Paging, page []View, total int) List[View] {
	skip, size := p.Window()
	return List[View]{Data: page, Pagination: Pagination{skip/size + 1, size, (total + size - 1) / size, total, "id: DESC"}}
}

// Slice pages through a few rows that are in order. At gives their dates; nil for none.
func Slice[Row, View any](r store.Reader, p Paging, rows []Row, at func(Row) store.Time, show func(Row) View) List[View] {
	if at != nil {
		dates := p.Dates(r)
		rows = slices.DeleteFunc(slices.Clone(rows), func(row Row) bool { return !dates.Covers(at(row)) })
	}
	skip, size := p.Window()
	var page []View
	for _, row := range rows[min(skip, len(rows)):min(skip+size, len(rows))] {
		page = append(page, show(row))
	}
	return ListOf(p, page, len(rows))
}

// Rows are those behind a list of numbers.
type Rows[Row any] struct {
	List        serial.List
	More        []serial.List // are merged with it by their numbers, which counts as a filter
	Get         func(number uint64) Row
	At          func(Row) store.Time // never falls along the list; nil for rows without a date
	Keep        func(Row) bool       // nil without filters, and then only the page is read
	OldestFirst bool
}

// MaxFiltered is how many rows a filter may have to look at.
const MaxFiltered = 100_000

// Page shows one page of rows. A filter over more than MaxFiltered of them is refused, since
// a total that is cut short would hide rows.
func Page[Row, View any](c *api.Call, r store.Reader, p Paging, rows Rows[Row], show func(Row) View) (List[View], error) {
	total, nth, err := rows.between(c, r, p)
	skip, size := p.Window()
	var page []View
	switch all := total; {
	case err != nil:
		return List[View]{}, err
	case rows.Keep == nil:
		for i := skip; i < min(skip+size, all); i++ {
			page = append(page, show(nth(i)))
		}
	case all > MaxFiltered:
		return List[View]{}, tooWide()
	default:
		c.Examined(all)
		total = 0
		for i := range all {
			if row := nth(i); rows.Keep(row) {
				if total++; total > skip && len(page) < size {
					page = append(page, show(row))
				}
			}
		}
	}
	list := ListOf(p, page, total)
	if rows.OldestFirst {
		list.Pagination.Sort = "id: ASC"
	}
	return list, nil
}

func tooWide() error {
	return api.Invalid("startDate", "and endDate must cover a shorter period: these filters would have to search more than 100000 rows")
}

// between finds the rows between the dates, in the order in which they are shown.
func (rows Rows[Row]) between(c *api.Call, r store.Reader, p Paging) (count int, nth func(int) Row, err error) {
	var spans []span
	for _, list := range append([]serial.List{rows.List}, rows.More...) {
		if s := rows.spanOf(r, p, list); s.from < s.to {
			spans, count = append(spans, s), count+s.to-s.from
		}
	}
	number := func(i int) uint64 { return spans[0].list.At(r, spans[0].from+i) }
	if len(spans) > 1 {
		if count > MaxFiltered {
			return 0, nil, tooWide()
		}
		c.Examined(count)
		numbers := merge(r, spans)
		count, number = len(numbers), func(i int) uint64 { return numbers[i] }
	}
	if rows.OldestFirst {
		return count, func(i int) Row { return rows.Get(number(i)) }, nil
	}
	return count, func(i int) Row { return rows.Get(number(count - 1 - i)) }, nil
}

// span is the places of a list from one up to, but not including, another.
type span struct {
	list     serial.List
	from, to int
}

func (rows Rows[Row]) spanOf(r store.Reader, p Paging, list serial.List) span {
	at := func(i int) store.Time { return rows.At(rows.Get(list.At(r, i))) }
	s, dates := span{list, 0, list.Len(r)}, p.Dates(r)
	if rows.At != nil && dates.Last != 0 {
		s.to = sort.Search(s.to, func(i int) bool { return at(i) > dates.Last })
	}
	if rows.At != nil && dates.First != 0 {
		s.from = sort.Search(s.to, func(i int) bool { return at(i) >= dates.First })
	}
	return s
}

// merge returns the numbers of all spans in order, each once.
func merge(r store.Reader, spans []span) (numbers []uint64) {
	for _, s := range spans {
		for i := s.from; i < s.to; i++ {
			numbers = append(numbers, s.list.At(r, i))
		}
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}
