package staff

import (
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/http/api/personal"
	"coffer/http/console"
	"coffer/ledgerchain"
)

// transactionStates follow a comma.
var transactionStates = map[account.State]string{
	account.Pending: "pending", account.Succeeded: "completed", account.Reversed: "reversed", account.Failed: "declined",
}

func transactionPath(t *account.Transaction) string {
	return console.Path("apps", t.Tenant, "transactions", t.Number)
}

func transactionName(t *account.Transaction) string {
	kind := console.Words(t.Type)
	if t.Type == account.Withdrawal {
		kind = movementWords(account.Withdrawn)
	}
	return kind + " of " + console.Sum(t.Amount, t.Currency) + ", " + transactionStates[t.State]
}

// transactionLink is empty without such a transaction.
func transactionLink(v *console.Visit, tenant string, number uint64) console.HTML {
	t, ok := account.TransactionOf(v.View, tenant, number)
	if !ok {
		return ""
	}
	return console.Link(transactionPath(&t), transactionName(&t))
}

// EntryFacts leads from an entry of the ledger to the app's transaction that it belongs to.
func EntryFacts(v *console.Visit, transaction string) console.Facts {
	m, found := ledger.Find(v.View, transaction)
	a, _ := ledger.Get(v.View, m.Account)
	if !found || m.Module != account.Booking.Module || !v.Sees(a.Tenant) {
		return nil
	}
	member, _ := ledgerchain.Member(ledger.FactAt(v.View, m.Height-1).Private, "transaction")
	n, _ := ledgerchain.ParseInt(member)
	return console.Facts{console.F("In VaultsPay", transactionLink(v, a.Tenant, uint64(n)))}
}

func showTransaction(v *console.Visit, a app) (console.Content, error) {
	t, ok := account.TransactionOf(v.View, a.tenant, number(v, "number"))
	if !ok {
		return console.Content{}, console.ErrNotFound
	}
	of, _ := account.Get(v.View, a.tenant, t.Account)
	merchant := personal.Value[account.Merchant](v.People, t.Card.Merchant)
	facts := console.Facts{
		console.F("Merchant", strings.TrimSpace(merchant.Name+" "+merchant.City+" "+merchant.Country)),
		console.F("Holder", v.Person(a.tenant, of.Owner)), console.F("Account", accountLink(&of)), console.F("Card", a.cardLink(v, t.Card.Number)),
		console.F("Narration", v.People.Text(t.Narration)), console.F("Reference", t.Reference), console.F("Declined because", console.Words(t.Card.DeclineReason)),
	}
	if original := t.Card.Original; original.Currency != "" && original.Currency != t.Currency {
		facts = append(facts, console.F("Merchant’s amount", console.Sum(original.Amount, original.Currency)))
	}
	if t.Held > 0 {
		facts = append(facts, console.F("On hold", console.Sum(t.Held, t.Currency)))
	}
	var timeline console.Timeline
	if p, carried := payment.OfRecord(v.View, a.tenant, t.Number); carried && p.Direction == payment.Out {
		timeline = v.PayoutTimeline(&p)
	}
	lines := console.Table{Empty: "This transaction has moved no money.", Columns: []console.Column{
		console.Main("Kind"), console.Free("Reference"), console.State("When"), console.Amounts("Change"),
	}}
	for l := range t.Lines(v.View) {
		if lines.Add(movementWords(l.Movement), l.Reference, v.Time(l.At), console.Change(l.Amount, t.Currency)); len(lines.Rows) == console.PageRows {
			break
		}
	}
	return console.Content{
		Headline: transactionName(&t), Lead: console.Text("The transaction began %v.", v.When(t.At)),
		Blocks: []console.Block{facts, timeline, console.Section{Title: "Movements", Note: "The most recent movements, newest first", Blocks: []console.Block{lines}}},
		Aside:  console.Facts{console.F("App", a.link(a.Name)), console.F("Id", console.Mono(t.UUID())), console.F("Number", console.Mono(t.Number))},
	}, nil
}

func showDispute(v *console.Visit, a app) (console.Content, error) {
	d, ok := clearing.DisputeOf(v.View, a.tenant, number(v, "number"))
	if !ok {
		return console.Content{}, console.ErrNotFound
	}
	return console.Content{
		Headline: "Dispute of " + console.Sum(d.Amount, d.Currency), Lead: console.Text("%v. Opened %v.", console.Words(d.Status), v.When(d.CreatedAt)),
		Blocks: []console.Block{console.Facts{
			console.F("Holder", v.Person(a.tenant, d.User)), console.F("Card", a.cardLink(v, d.Card)), console.F("Payment", transactionLink(v, a.tenant, d.Payment)),
			console.F("Reason", console.Words(d.Reason)), console.F("Description", console.Typed(v.People.Text(d.Description))),
			console.F("Remarks", console.Typed(v.People.Text(d.Remarks))), console.F("Credit", transactionLink(v, a.tenant, d.Credit)),
		}},
		Aside: console.Facts{console.F("App", a.link(a.Name)), console.F("Id", console.Mono(d.Number))},
	}, nil
}
