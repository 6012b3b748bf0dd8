package books

import (
	"encoding/hex"

	"coffer/fsm/ledger"
	"coffer/http/console"
	"coffer/store"
)

// showHolds answers: what is reserved, for whom, and until when? A built-in ledger lists holds by
// account only, because its older ones do not name their tenant.
func showHolds(v ledgerVisit) (console.Content, error) {
	name := v.Param("account")
	a, found := ledger.Named(v.View, v.books.Name, name)
	if !found && (name != "" || v.books.BuiltIn()) {
		return console.Content{}, console.ErrNotFound
	}
	content := console.Content{Headline: "Holds of " + v.books.Name, Lead: console.Text("On all accounts of %v, oldest first.", v.link())}
	if found {
		content = console.Content{Headline: "Holds on " + name, Lead: console.Text("Holds reserve %v on account %v in ledger %v. The oldest is listed first.",
			console.AmountOn(v.View, &a, a.Pending), console.Link(v.StatementPath(&a), name), v.link())}
	}
	status := statusField(v, ledger.Held, ledger.Captured, ledger.Released, ledger.Expired)
	content.Blocks = []console.Block{
		v.Filter(console.Field{Name: "account", Type: "hidden", Value: name}, status),
		v.holdTable(a.ID, ledger.HoldStatus(status.Value)),
	}
	return content, nil
}

// holdTable is a page of the holds with a status, or with any. It may be empty and still have a next.
func (v ledgerVisit) holdTable(account store.ID, status ledger.HoldStatus) console.Table {
	table := console.Table{
		Columns: []console.Column{
			console.Main("Hold"), console.State("Status"), console.State("Placed"), console.Amounts("Amount"),
			console.Numeric("Captured"), console.Numeric("Remaining"),
		},
		Empty: "No holds match this filter.",
	}
	if named, found := ledger.HoldOf(v.View, store.ID(v.Param("hold"))); found && named.Account == account {
		v.addHold(&table, &named)
		return table
	}
	last, examined := "", 0
	for at, h := range ledger.Holds(v.View, v.books.Name, account, v.After()) {
		if len(table.Rows) == console.PageRows || examined == console.MaxExamined {
			table.Next = v.With("after", last)
			table.Empty = "None of the " + console.Number(console.MaxExamined) + " holds searched so far has this status. The next page searches further."
			break
		}
		last = hex.EncodeToString(at)
		examined++
		if status == "" || h.Status == status {
			v.addHold(&table, &h)
		}
	}
	return table
}

func (v ledgerVisit) addHold(table *console.Table, h *ledger.Hold) {
	debit, _ := ledger.Get(v.View, h.Account)
	what, status := statementLink(v.Visit, h.Account), console.Plain(console.Words(h.Status))
	if h.Credit != "" {
		what = console.Text("%v for %v", what, statementLink(v.Visit, h.Credit))
	}
	if h.Status == ledger.Held && h.ExpiresAt != 0 {
		status = console.Text("Held until %v", v.Time(h.ExpiresAt))
	}
	table.Add(console.Text("%v %v<small>%v</small>", what, console.Quiet(h.Reference), h.ID), status, v.Time(h.CreatedAt),
		console.AmountOn(v.View, &debit, h.Amount), console.AmountOn(v.View, &debit, h.Taken), console.AmountOn(v.View, &debit, h.Remaining()))
}

// statementLink is the name of an account, which leads to its statement.
func statementLink(v *console.Visit, id store.ID) console.HTML {
	a, _ := ledger.Get(v.View, id)
	return console.Link(v.StatementPath(&a), ledger.NameOf(v.View, id))
}
