package books

import (
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/store"
)

// pendingThrough returns the requests that keep a ledger from being closed through a day.
func pendingThrough(v *console.Visit, name string, through ledger.Day) approval.Pending {
	return clerk.BookingThrough(v.View, store.TimeOf(v.Call.Time()), name, through)
}

// pendingSection lists those requests, with a link to each that the reader may decide. It is empty without any.
func pendingSection(v *console.Visit, pending approval.Pending) []console.Block {
	if len(pending) == 0 {
		return nil
	}
	table := console.Table{Columns: []console.Column{console.Main("Request"), console.Free("Id")}}
	for _, id := range pending {
		w, isOfStaff := approval.Get(v.View, identity.AEVION, id)
		if !isOfStaff {
			w, _ = approval.Get(v.View, "", id)
		}
		title := tasks.WordsOf(new(clerk.TaskIn(&w))).RequestTitle
		label := console.Text("%v", title)
		if isOfStaff && v.Holds(w.Act.Roles...) {
			label = underlined(console.Path("waiting", id), title)
		}
		table.Add(label, console.Mono(id))
	}
	lead := console.Paragraph("These requests would book into the period. It cannot be closed until each is approved or rejected.")
	return []console.Block{console.Titled("Decide these requests first", lead, table)}
}
