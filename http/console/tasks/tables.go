package tasks

import (
	"cmp"
	"maps"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/store"
)

// EffectBlocks are the tables of some postings, of the balances that they change, and of the other changes.
func EffectBlocks(v *console.Visit, e *fsm.Effects) (blocks []console.Block) {
	reader := ReaderOf(v)
	postings := console.Table{Columns: []console.Column{console.Free("Debit"), console.Free("Credit"), console.Numeric("Amount")}}
	for _, m := range e.Postings {
		p := reader.Posting(m)
		postings.Add(p.Debit, p.Credit, console.Value{Decimal: p.Amount, Currency: p.Currency}.Amount())
	}
	changes := console.Table{Columns: []console.Column{console.Main("Object"), console.Free("Changes"), console.Free("Unchanged")}}
	for _, o := range e.Changes {
		byChange := map[bool]console.HTML{}
		for _, f := range o.Fields {
			if f, isShown := inPlainWords(&o, f); isShown {
				byChange[f.Changes] += console.Text("<div>%v %v</div>", console.Quiet(capitalized(f.Name)+":"), reader.Field(&o, &f))
			}
		}
		changes.Add(capitalized(reader.Title(&o)), byChange[true], byChange[false])
	}
	if e.Unlisted > 0 {
		changes.Add(console.Count(e.Unlisted, "more posting or change", "more postings and changes"), "", "")
	}
	for _, table := range []console.Table{postings, balances(v, e), changes} {
		if len(table.Rows) > 0 {
			blocks = append(blocks, table)
		}
	}
	return blocks
}

// resolutions say in what way a statement line is resolved.
var resolutions = map[payment.ClearAs]string{
	"": "unmatched", payment.AsPosted: "booked or matched", payment.AsCredit: "credited to a customer", payment.AsDebit: "taken from a customer",
	payment.AsReturn: "returned", payment.AsCharge: "booked as a bank charge", payment.AsInterest: "booked as interest", payment.AsCapital: "booked as capital",
	payment.AsDismissed: "dismissed", payment.AsSplit: "split", payment.AsPayout: "matched with a payout",
}

// inPlainWords rewords the fields of a statement line. Requests store those fields, so they cannot be renamed where they
// are made.
func inPlainWords(o *fsm.Object, f fsm.Field) (plain fsm.Field, isShown bool) {
	if o.Kind != fsm.LineKind {
		return f, true
	}
	resolution := o.Field("cleared as")
	switch f.Name {
	case "cause": // The facts of the card explain it in a sentence.
		return f, false
	case "waits":
		status := map[string]string{"yes": "unmatched", "": "resolved"}
		isNew := o.Field("amount").Changes && o.Field("amount").Before == ""
		plain = fsm.Field{Name: "status", Value: status[f.Value], Before: status[f.Before], Changes: f.Changes}
		if isNew {
			plain.Before = ""
		}
		return plain, !resolution.Changes
	case resolution.Name:
		word := func(as string) string { return cmp.Or(resolutions[payment.ClearAs(as)], as) }
		return fsm.Field{Name: "status", Value: word(f.Value), Before: word(f.Before), Changes: f.Changes}, true
	}
	return f, true
}

// balances shows what some postings would make of the present balances of a ledger's accounts. No approval is bound to them.
func balances(v *console.Visit, e *fsm.Effects) console.Table {
	nets := map[store.ID]ledger.Amount{}
	for _, m := range e.Postings {
		nets[m.Debit] -= ledger.Amount(m.Amount)
		nets[m.Credit] += ledger.Amount(m.Amount)
	}
	table := console.Table{Columns: []console.Column{console.Main("Balance of"), console.Numeric("Now"), console.Numeric("Change"), console.Numeric("After")}}
	for _, id := range slices.Sorted(maps.Keys(nets)) {
		if !ledger.IsOwn(id) || e.Unlisted > 0 {
			continue
		}
		a, _ := ledger.Get(v.View, id)
		now, change := a.Signed(a.Balance()), a.Signed(nets[id])
		table.Add(ledger.NameOf(v.View, id), console.AmountOn(v.View, &a, now), console.ChangeOn(v.View, &a, change), console.AmountOn(v.View, &a, now+change))
	}
	return table
}
