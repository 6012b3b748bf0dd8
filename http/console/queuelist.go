package console

import "slices"

// Limits of one list on the queue's page. It goes on behind them on its next page.
const (
	maxQueueRows = 1500 // that it looks at, so that all lists together fit into the 100 ms of a page
	maxTotalled  = 1000 // that the headline counts
)

// queueList is one page of the matters that wait for the reader, for others, or for the bank.
type queueList struct {
	parameter string // of the query, with the place behind which it begins
	paged     bool   // it does not begin with the oldest
	items     []item // at most PageRows
	count     int    // of all that were found, from the first of items on
	cut       bool   // rows follow that were not looked at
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

// list counts up to most of the items that belong to it and fit the filter, in the queues that it reads.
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

// whole reports whether the page has all of the list.
func (l *queueList) whole() bool { return !l.paged && !l.goesOn() }

// empty reports whether the list is known to have nothing.
func (l *queueList) empty() bool { return l.whole() && len(l.items) == 0 }

// table shows the items, with the ways to the list's other pages.
func (l *queueList) table(v *Visit) []Block {
	table := Table{Columns: []Column{Main("What"), State("API"), State("Since"), Amounts("Amount")}, Empty: "There is nothing newer."}
	if l.cut {
		table.Empty = "There is none among the " + Number(maxQueueRows) + " records that this page has looked at."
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
