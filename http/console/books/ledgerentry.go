package books

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/console"
	"coffer/http/console/tasks"
)

// entryContent is the page of an entry that only the books have. It reports whether the entry is one.
func entryContent(v *console.Visit, f *ledger.Fact) (console.Content, bool) {
	switch {
	case console.OfCreatedLedger(f):
		return bookEntry(v, f), true
	case f.IsClosing():
		return closingEntry(f), true
	}
	return console.Content{}, false
}

// closingEntry is the page of the entry that has the root of a closed period, without its proof.
func closingEntry(f *ledger.Fact) console.Content {
	name, through := f.PrivateText("ledger"), f.PrivateText("through")
	return console.Content{
		Headline: "Closing of " + name + " through " + through,
		Aside: console.Facts{
			console.F("Ledger", console.Link(console.Path("ledgers", name), name)),
			console.F("Merkle root of the closing balances", console.Mono(f.PrivateText("root"))), console.F("Ledger entry", console.Mono(f.ID)),
		},
	}
}

// bookEntry is the page of an entry of the ledger API, without its proof.
func bookEntry(v *console.Visit, f *ledger.Fact) console.Content {
	tenant := console.EntryTenant(v.View, f)
	facts := console.Facts{console.F("Ledger", console.Link(console.Path("ledgers", tenant), tenant))}
	if len(f.Legs) == 0 {
		a, _ := ledger.Named(v.View, tenant, f.PrivateText("name"))
		return console.Content{
			Headline: "New account " + f.PrivateText("name") + " in " + tenant,
			Aside: append(
				facts, console.F("Account", statementLink(v, a.ID)), console.F("Currency", f.Currency),
				console.F("Ledger entry", console.Mono(f.ID)),
			),
		}
	}
	t := book.TransactionOf(v.View, f)
	texts := v.BookTexts(t.Texts)
	postings := console.Table{Columns: []console.Column{console.Free("Debit"), console.Free("Credit"), console.Numeric("Amount")}}
	for _, p := range t.Postings {
		debit, _ := ledger.Named(v.View, tenant, p.Debit)
		postings.Add(p.Debit, p.Credit, console.AmountOn(v.View, &debit, p.Amount))
	}
	facts = append(facts, console.F("Description", console.Typed(texts.Description)), console.F("Reference", t.Reference), console.F("Value date", valueDate(t.Day)),
		console.F("Reverses", transactionLink(v, t.Reverses)), console.F("Reversed by", transactionLink(v, t.ReversedBy)))
	if t.Hold != "" {
		facts = append(facts, console.F("Captures the hold", console.Mono(t.Hold)))
	}
	line, hasLine := book.LineOfEntry(v.View, f.Entry.Index+1)
	if hasLine {
		stated := line.Stated(v.View)
		facts = append(facts, console.F("Bank line", lineLink(&stated)), console.F("Payout", payoutLink(v, line.State.Payout)))
	}
	if t.ReversedBy == "" && !hasLine && tasks.May(v, book.Reverse) {
		facts = append(facts, console.F("To undo it", console.Link(console.Path("ledgers", tenant, "reversals", t.ID), "Reverse it")))
	}
	accounts := console.Section{Title: "Accounts", Note: "Balances are shown as on each account’s statement", Blocks: []console.Block{v.PostingTable(f)}}
	return console.Content{
		Headline: "Transaction in " + tenant,
		Blocks:   slices.Concat([]console.Block{console.Titled("Postings", postings), accounts}, tasks.Blocks(v, book.ReversalSubject(t.ID)), metadataBlocks(texts)),
		Aside:    append(facts, console.F("Transaction", console.Mono(t.ID)), console.F("Ledger entry", console.Mono(f.ID))),
	}
}

// transactionLink leads to the entry of a transaction. It is nothing for an empty id.
func transactionLink(v *console.Visit, id string) console.HTML {
	m, found := ledger.Find(v.View, id)
	if !found {
		return ""
	}
	return console.Link(console.Path("ledger", m.Height), "Entry "+console.Number(m.Height))
}
