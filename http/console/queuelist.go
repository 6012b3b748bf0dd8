package console

import "slices"

// These limits apply to each list on the queue's page. The list's next page continues where a limit has stopped it.
const (
	maxQueueRows = 1500 // rows examined, so that all lists together fit into the 100 ms that a page may take
	maxTotalled  = 1000 // items counted for the headline
)

// queueList is one page of the queue items that are pending for the reader, for other people, or for the bank.
type queueList struct {
	parameter string // the name of the query parameter that holds the list's cursor
	paged     bool   // this is not the first page, so older items may precede it
	items     []item // at most PageRows
	count     int    // the matching items from the start of this page on, including those beyond the page
	cut       bool   // the scan stopped at a limit, before the last row
	next      queuePlace
}

func (f *queueFilter) yours(v *Visit) queueList {
	held := func(q openQueue) bool { return q.counted() && q.by.Holds(q.deciders()...) }
	return f.list(v, yoursAfter, maxTotalled, held, (*item).decidable)
}

func (f *queueFilter) others(v *Visit) queueList {
	return f.list(v, othersAfter, PageRows, openQueue.counted, func(it *item) bool { return !it.decidable() })
}

func (f *queueFilter) bank(v *Visit) queueList {
	return f.list(v, bankAfter, PageRows, func(q openQueue) bool { return !q.counted() }, func(*item) bool { return true })
}

// list builds one page of a list. It merges the queues that reads accepts, oldest first, and keeps the items that satisfy both
// belongs and the filter. It goes on counting matches beyond the end of the page, up to most.
func (f *queueFilter) list(v *Visit, parameter string, most int, reads func(openQueue) bool, belongs func(*item) bool) queueList {
	after := parseQueuePlace(v.Request.URL.Query().Get(parameter))
	l := queueList{parameter: parameter, paged: after != queuePlace{}}
	if after.at < f.Since {
		after = queuePlace{at: f.Since}
	}
	queues := slices.DeleteFunc(slices.Clone(f.queues), func(q openQueue) bool { return !reads(q) })
	examined := 0
	for it := range oldestFirst(queues, after) {
		if f.Until != 0 && it.place.at > f.Until {
			break
		}
		wanted := it.ID != "" && belongs(&it) && f.fits(&it)
		if examined == maxQueueRows || wanted && l.count == most {
			l.cut = true
			break
		}
		examined++
		if wanted {
			l.count++
		}
		if len(l.items) == PageRows {
			continue
		}
		l.next = it.place
		if wanted {
			l.items = append(l.items, it)
		}
	}
	return l
}

// goesOn reports whether the list has a next page.
func (l *queueList) goesOn() bool { return l.cut || l.count > len(l.items) }

// whole reports whether this page holds the entire list.
func (l *queueList) whole() bool { return !l.paged && !l.goesOn() }

// empty reports whether the entire list is known to be empty, and not just this page.
func (l *queueList) empty() bool { return l.whole() && len(l.items) == 0 }

// table renders the items, with links to the list's first and next pages.
func (l *queueList) table(v *Visit) []Block {
	table := Table{Columns: []Column{Main("What"), State("API"), State("Since"), Amounts("Amount")}, Empty: "There are no newer items."}
	if l.cut {
		table.Empty = "No item matches among the " + Number(maxQueueRows) + " records that this page searched. Choose “Newer” to continue."
	}
	for _, it := range l.items {
		head := it.head()
		table.Add(Link(it.path(), head.Title), it.api, v.Time(it.Since), head.Sum)
	}
	var links []HTML
	if l.paged {
		links = append(links, Link(v.With(l.parameter, ""), "Oldest"))
	}
	if l.goesOn() {
		links = append(links, Link(v.With(l.parameter, l.next.String()), "Newer"))
	}
	if links == nil {
		return []Block{table}
	}
	return []Block{table, Paragraph(Dotted(links))}
}
