package books

import (
	"cmp"
	"net/url"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/store"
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
			Aside: slices.Concat(
				facts, console.Facts{console.F("Account", statementLink(v, a.ID)), console.F("Currency", f.Currency)},
				v.AuthorFacts(f.Authors()), console.Facts{console.F("Ledger entry", console.Mono(f.ID))},
			),
		}
	}
	t := book.TransactionOf(v.View, f)
	texts := v.BookTexts(t.Texts)
	postings := console.Table{Columns: []console.Column{console.Free("Debit"), console.Free("Credit"), console.Numeric("Amount")}}
	for _, p := range t.Postings {
		debit, _ := ledger.Named(v.View, tenant, p.Debit)
		credit, _ := ledger.Named(v.View, tenant, p.Credit)
		postings.Add(statementLink(v, debit.ID), statementLink(v, credit.ID), console.AmountOn(v.View, &debit, p.Amount))
	}
	givesBack := "Reverses"
	if book.OriginalOf(f) == "" {
		givesBack = "Refunds a part of"
	}
	facts = append(facts, console.F("Description", console.Typed(texts.Description)), console.F("Reference", t.Reference), console.F("Value date", valueDate(t.Day)),
		console.F(givesBack, transactionLink(v, t.Reverses)), console.F("Reversed by", transactionLink(v, t.ReversedBy)))
	for _, refund := range t.Refunds {
		if refund != t.ReversedBy {
			facts = append(facts, console.F("Refunded in part by", transactionLink(v, refund)))
		}
	}
	facts = append(facts, v.AuthorFacts(f.Authors())...)
	facts = append(facts, console.F("Captures the hold", holdLink(v, t.Hold)))
	payout, postedFor := book.OriginOf(v.View, f)
	lines := book.LinesOfEntry(v.View, f.Entry.Index+1)
	for _, line := range lines {
		facts = append(facts, console.F("Bank line", lineLinkAt(v, new(line.Stated(v.View)))))
		payout.ID = cmp.Or(payout.ID, line.State.Payout)
	}
	if len(lines) == 0 && postedFor.Number != 0 {
		facts = append(facts, console.F("Bank line", console.Text("%v, undone", lineLinkAt(v, &postedFor))))
	}
	facts = append(facts, console.F("Payout", payoutLink(v, payout.ID)))
	if t.ReversedBy == "" && len(lines) == 0 && payout.ID == "" && tasks.May(v, book.Reverse) {
		facts = append(facts, console.F("To undo it", console.Link(console.Path("ledgers", tenant, "reversals", t.ID), "Reverse it")))
	}
	accounts := console.Section{Title: "Accounts", Note: "Balances are shown as on each account’s statement", Blocks: []console.Block{v.PostingTable(f)}}
	return console.Content{
		Headline: "Transaction in " + tenant,
		Blocks:   slices.Concat([]console.Block{console.Titled("Postings", postings), accounts}, tasks.Blocks(v, book.ReversalSubject(t.ID)), metadataBlocks(texts)),
		Aside:    append(facts, console.F("Transaction", console.Mono(t.ID)), console.F("Ledger entry", console.Mono(f.ID))),
	}
}

// holdLink leads to a hold in the list of its account's holds. It is nothing for an empty id.
func holdLink(v *console.Visit, id store.ID) console.HTML {
	if id == "" {
		return ""
	}
	h, found := ledger.HoldOf(v.View, id)
	if !found {
		return console.Mono(id)
	}
	a, _ := ledger.Get(v.View, h.Account)
	query := url.Values{"account": {ledger.NameOf(v.View, a.ID)}, "hold": {string(id)}}
	return console.Link(console.WithQuery(console.Path("ledgers", a.Tenant, "holds"), query), cmp.Or(h.Reference, string(id)))
}

// transactionLink leads to the entry of a transaction. It is nothing for an empty id.
func transactionLink(v *console.Visit, id string) console.HTML {
	m, found := ledger.Find(v.View, id)
	if !found {
		return ""
	}
	return console.Link(console.Path("ledger", m.Height), "Entry "+console.Number(m.Height))
}
