package tasks

import (
	"maps"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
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
			byChange[f.Changes] += console.Text("<div>%v %v</div>", console.Quiet(capitalized(f.Name)+":"), reader.Field(&o, &f))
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
