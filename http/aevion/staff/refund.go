package staff

import (
	"cmp"
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/console"
	"coffer/store"
)

// RefundPage is where an administrator asks for the refund of a transaction.
func RefundPage() console.Page {
	return console.Page{Path: "/refund/{transaction}", Title: "Refund", Under: "/transactions", Roles: payAdmins, Show: showRefund}
}

// OfferRefund leads from an entry to that page, while something can be refunded.
func OfferRefund(v *console.Visit, transaction string) console.Facts {
	r, _ := refundOfEither(v, transaction)
	if r.left == 0 || !v.Holds(payAdmins...) {
		return nil
	}
	return console.Facts{console.F("Refund", console.Link(console.Path("refund", r.Transaction), "Refund up to "+r.sum()+"…"))}
}

// refund is an order with the payment that it gives back.
type refund struct {
	wallet.RefundOrder
	paid         ledger.Movement
	left         ledger.Amount // that can go back
	payer, payee wallet.Wallet // of the refund; zero where no wallet is
}

// refundOf completes an order, if its transaction is one of a wallet of AEVION.
func refundOf(v *console.Visit, order wallet.RefundOrder) (refund, bool) {
	m, _ := ledger.Find(v.View, order.Transaction)
	if _, ours := wallet.Get(v.View, identity.AEVION, m.Account); !ours || len(m.Legs) < 2 {
		return refund{}, false
	}
	r := refund{RefundOrder: order, paid: m}
	if ledger.RailOf(m.Legs[0].Account) != payment.Bank {
		r.left = wallet.Refundable(v.View, &m)
	}
	r.Amount, r.Currency = cmp.Or(r.Amount, r.left), m.Currency
	r.payer, _ = wallet.Get(v.View, identity.AEVION, m.Legs[1].Account)
	r.payee, _ = wallet.Get(v.View, identity.AEVION, m.Legs[0].Account)
	return r, true
}

// refundOfEither finds the side of a payment that a refund has to name, from any side.
func refundOfEither(v *console.Visit, transaction string) (found refund, ok bool) {
	for leg := range 2 {
		if r, ours := refundOf(v, wallet.RefundOrder{Transaction: ledger.SiblingOf(transaction, leg)}); ours && found.left == 0 {
			found, ok = r, true
		}
	}
	return found, ok
}

func (r *refund) sum() string { return console.Sum(r.Amount, r.Currency) }

func (r *refund) parties() []store.ID { return []store.ID{r.payer.Owner, r.payee.Owner} }

func (r *refund) title(v *console.Visit) string {
	return "Refund to " + cmp.Or(v.Name(identity.AEVION, r.payee.Owner), "the source of the deposit")
}

func (r *refund) way(v *console.Visit) console.HTML {
	return console.Text("from %v to %v",
		cmp.Or(v.Person(identity.AEVION, r.payer.Owner), "the merchant"), cmp.Or(v.Person(identity.AEVION, r.payee.Owner), "the source of the deposit"))
}

// fee is what the payer of the payment gave and its payee did not get.
func (r *refund) fee() ledger.Amount { return -r.paid.Legs[0].Net - r.paid.Legs[1].Net }

func (r *refund) fill(v *console.Visit, c *console.Card) {
	original := entryOf(r.Transaction, console.Words(r.paid.Kind)+" of "+console.Sum(r.paid.Amount, r.Currency))
	c.Facts = append(c.Facts, console.F("Payment", console.Text("%v %v", original, v.When(r.paid.At))))
	before := wallet.RefundedOf(v.View, &r.paid)
	c.Check(before > 0, console.Text("%v of this payment were refunded before", console.Sum(before, r.Currency)), "Nothing of this payment was refunded before")
	c.Check(r.left == 0 || r.Amount > r.left, "The amount is more than is left to refund", "")
	if r.payer.ID != "" {
		keeps := wallet.Balance(v.View, r.payer.ID) - r.Amount
		c.Facts = append(c.Facts, console.F("Paid back by", console.Text("%v, whose balance will be %v", v.Person(identity.AEVION, r.payer.Owner), console.Sum(keeps, r.Currency))))
		c.Check(keeps < 0, "The paying wallet’s balance would fall below zero", "The paying wallet’s balance covers the refund")
	}
	if r.fee() > 0 {
		c.Facts = append(c.Facts, console.F("Fee", console.Sum(r.fee(), r.Currency)+", not refunded"))
	}
	c.Check(r.Force, "This is a forced refund: it is paid even if the paying wallet falls below zero", "")
	c.Check(inactive(v, r.payer.ID) || inactive(v, r.payee.ID), "A wallet is frozen or closed", "No wallet is frozen or closed")
	c.Check(v.Concerned(r.payer.Owner) || v.Concerned(r.payee.Owner), console.ReadersOwn, "")
}

func showRefund(v *console.Visit) (console.Content, error) {
	r, ok := refundOfEither(v, v.Param("transaction"))
	switch {
	case !ok:
		return console.Content{}, console.ErrNotFound
	case r.left == 0:
		return console.Content{Headline: "This payment cannot be refunded", Lead: console.Text(
			"Only transfers, charges and card deposits can be refunded, and each only once. %v", entryOf(r.Transaction, "See the entry"))}, nil
	}
	card := console.Card{
		ID: "refund", Title: console.Plain(r.title(v)), Asked: console.Plain(whenItCounts(v)), Sum: console.Amount(r.Amount, r.Currency),
		Note: "Staff can refund a payment only once, in part or in full.",
	}
	r.noteWishes(v, &card)
	if r.fill(v, &card); v.Holds(payAdmins...) {
		card.Acts = []console.Ask{r.ask(v, "Refund all…", r.sum()), r.ask(v, "Refund a part…", "this part",
			console.Field{Name: "amount", Label: "Amount in " + r.Currency, Currency: r.Currency, Hint: "At most " + r.sum() + "."})}
		card.Acts[1].Request.Body["amount"] = 0 // so an empty field is refused, and not taken for all
	}
	return console.Content{Headline: r.sum() + " can be refunded", Blocks: []console.Block{card}}, nil
}

// noteWishes warns of the requests that wait to refund the same payment.
func (r *refund) noteWishes(v *console.Visit, c *console.Card) {
	same := func(order wallet.RefundOrder) bool { return order.Transaction == r.Transaction }
	for _, w := range console.Wishes(identity.AEVION)(v) {
		if slices.ContainsFunc(approval.InputOf(w.Act, wallet.IssueRefunds).Rows, same) {
			c.Unusual = append(c.Unusual, console.Text("%v. %v", console.Link(console.Path("waiting", w.ID), "A refund of this payment is already pending approval"), v.WishAsked(w)))
		}
	}
}

func (r *refund) ask(v *console.Visit, open, what string, fields ...console.Field) console.Ask {
	return console.Ask{
		Open: open, Question: console.Text("Refund <b>%v</b> %v? %v", what, r.way(v), whenItCounts(v)), Button: "Refund " + what,
		Fields:  append(fields, console.Field{Name: "reason", Label: "Reason", Hint: "The customer will read this."}),
		Request: console.Post("/api/qpaynet/admin/refund", map[string]any{"txId": r.Transaction}), Refused: "Not refunded",
		Done: console.Text("<b>Refunded %v</b> %v.", what, r.way(v)), Then: console.Path("waiting"),
	}
}

func checkRefunds(v *console.Visit, act approval.Act, c *console.Card) {
	in := approval.InputOf(act, wallet.IssueRefunds)
	if !in.Each {
		r, _ := refundOf(v, in.Rows[0]) // an unknown one would not have become a wish
		r.fill(v, c)
		return
	}
	for i, order := range in.Rows {
		listRefund(v, "Refund "+console.Number(i+1), order, c)
	}
}

func listRefund(v *console.Visit, label string, order wallet.RefundOrder, c *console.Card) {
	r, ok := refundOf(v, order)
	if c.Check(!ok, console.Text("%v: there is no such transaction", label), ""); !ok {
		return
	}
	c.Facts = append(c.Facts, console.F(label, console.Text("%v %v. %v", entryOf(r.Transaction, r.sum()), r.way(v), v.People.Text(r.Reason))))
	var alone console.Card
	r.fill(v, &alone)
	for _, finding := range alone.Unusual {
		c.Unusual = append(c.Unusual, console.Text("%v: %v", label, finding))
	}
}
