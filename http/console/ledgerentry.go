package console

import (
	"cmp"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
)

// ofCreatedLedger tells an entry of the ledger API: a transaction, or without legs a new account.
func ofCreatedLedger(f *ledger.Fact) bool { return f.Module == book.Platform }

// bookStory names the ledger of such an entry, and says what the entry is for: "shop: Order 17".
func (v *Visit) bookStory(f *ledger.Fact) string {
	story := f.PrivateText("name")
	if len(f.Legs) > 1 {
		t := book.Summary(v.View, f)
		accounts := v.accountName(f.Legs[0].Account) + ", " + v.accountName(f.Legs[1].Account)
		if len(f.Legs) > 2 {
			accounts += " and " + Number(len(f.Legs)-2) + " more"
		}
		story = cmp.Or(shortened(v.texts(t.Texts).Description), t.Reference, accounts)
	}
	return entryTenant(v.View, f) + ": " + story
}

// shortened is as much of a description as a row of a table shows.
func shortened(text string) string {
	const most = 120
	if letters := []rune(text); len(letters) > most {
		return string(letters[:most]) + "…"
	}
	return text
}

// bookAmounts is what a transaction has credited, with a line for each currency.
func (v *Visit) bookAmounts(f *ledger.Fact) (lines HTML) {
	for _, credit := range credits(f) {
		a, _ := ledger.Get(v.View, credit.Account)
		lines += Text("<div>%v</div>", amountOn(v.View, &a, credit.Net))
	}
	return lines
}

// bookEntry is the page of such an entry, without its proof.
func (v *Visit) bookEntry(f *ledger.Fact) Content {
	tenant := entryTenant(v.View, f)
	facts := Facts{F("Ledger", Link(Path("ledgers", tenant), tenant))}
	if len(f.Legs) == 0 {
		a, _ := ledger.Named(v.View, tenant, f.PrivateText("name"))
		return Content{
			Headline: "New account " + f.PrivateText("name") + " in " + tenant,
			Aside:    append(facts, F("Account", v.statementLink(a.ID)), F("Currency", f.Currency), F("Ledger entry", Mono(f.ID))),
		}
	}
	t := book.TransactionOf(v.View, f)
	texts := v.texts(t.Texts)
	postings := Table{Columns: []Column{Free("Debit"), Free("Credit"), Numeric("Amount")}}
	for _, p := range t.Postings {
		debit, _ := ledger.Named(v.View, tenant, p.Debit)
		postings.Add(p.Debit, p.Credit, amountOn(v.View, &debit, p.Amount))
	}
	facts = append(facts, F("Description", Typed(texts.Description)), F("Reference", t.Reference), F("Value date", valueDate(t.Day)),
		F("Reverses", v.transactionLink(t.Reverses)), F("Reversed by", v.transactionLink(t.ReversedBy)))
	if t.Hold != "" {
		facts = append(facts, F("Captures the hold", Mono(t.Hold)))
	}
	accounts := Section{Title: "Accounts", Note: "Balances as in their statements", Blocks: []Block{v.postingTable(f)}}
	return Content{
		Headline: "Transaction in " + tenant,
		Blocks:   slices.Concat([]Block{Titled("Postings", postings), accounts}, texts.metadataBlocks()),
		Aside:    append(facts, F("Transaction", Mono(t.ID)), F("Ledger entry", Mono(f.ID))),
	}
}

// transactionLink leads to the entry of a transaction. It is nothing for an empty id.
func (v *Visit) transactionLink(id string) HTML {
	m, found := ledger.Find(v.View, id)
	if !found {
		return ""
	}
	return Link(Path("ledger", m.Height), "Entry "+Number(m.Height))
}
