package console

import (
	"encoding/hex"

	"coffer/fsm/ledger"
	"coffer/store"
)

// showHolds answers: what is reserved, for whom, and until when? A built-in ledger lists holds by
// account only, because its older ones do not name their tenant.
func showHolds(v ledgerVisit) (Content, error) {
	name := v.Param("account")
	a, found := ledger.Named(v.View, v.books.Name, name)
	if !found && (name != "" || v.books.BuiltIn()) {
		return Content{}, ErrNotFound
	}
	content := Content{Headline: "Holds of " + v.books.Name, Lead: Text("On all accounts of %v, oldest first.", v.link())}
	if found {
		content = Content{Headline: "Holds on " + name, Lead: Text("They reserve %v of %v in %v. Oldest first.",
			amountOn(v.View, &a, a.Pending), Link(v.statementPath(&a), name), v.link())}
	}
	choices := []Choice{{"", "All"}}
	for _, status := range []ledger.HoldStatus{ledger.Held, ledger.Captured, ledger.Released, ledger.Expired} {
		choices = append(choices, Choice{string(status), Words(status)})
	}
	status := v.Choose("status", "Status", choices...)
	content.Blocks = []Block{v.Filter(Field{Name: "account", Type: "hidden", Value: name}, status), v.holdTable(a.ID, ledger.HoldStatus(status.Value))}
	return content, nil
}

// holdTable is a page of the holds with a status, or with any. It may be empty and still have a next.
func (v ledgerVisit) holdTable(account store.ID, status ledger.HoldStatus) Table {
	table := Table{
		Columns: []Column{Main("Hold"), State("Status"), State("Placed"), Amounts("Amount"), Numeric("Captured"), Numeric("Remaining")},
		Empty:   "There is no such hold.",
	}
	last, examined := "", 0
	for at, h := range ledger.Holds(v.View, v.books.Name, account, v.after()) {
		if len(table.Rows) == PageRows || examined == mostExamined {
			table.Next, table.Empty = v.With("after", last), "None is among these "+Number(mostExamined)+" holds."
			break
		}
		if last, examined = hex.EncodeToString(at), examined+1; status == "" || h.Status == status {
			v.addHold(&table, &h)
		}
	}
	return table
}

func (v ledgerVisit) addHold(table *Table, h *ledger.Hold) {
	debit, _ := ledger.Get(v.View, h.Account)
	what, status := v.statementLink(h.Account), Plain(Words(h.Status))
	if h.Credit != "" {
		what = Text("%v for %v", what, v.statementLink(h.Credit))
	}
	if h.Status == ledger.Held && h.ExpiresAt != 0 {
		status = Text("Held until %v", v.Time(h.ExpiresAt))
	}
	table.Add(Text("%v %v<small>%v</small>", what, Quiet(h.Reference), h.ID), status, v.Time(h.CreatedAt),
		amountOn(v.View, &debit, h.Amount), amountOn(v.View, &debit, h.Taken), amountOn(v.View, &debit, h.Remaining()))
}

// statementLink is the name of an account, which leads to its statement.
func (v *Visit) statementLink(id store.ID) HTML {
	a, _ := ledger.Get(v.View, id)
	return Link(v.statementPath(&a), ledger.NameOf(v.View, id))
}
