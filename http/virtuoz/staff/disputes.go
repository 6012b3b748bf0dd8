package staff

import (
	"cmp"

	"coffer/fsm/money"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/console"
	"coffer/store"
)

func disputeQueue() console.Queue {
	return console.QueueOf[escrow.Contract]{
		Kind: "Disputes", Roles: rolesOf(rbac.DecideDispute), Head: contractHead, Fill: fillDispute,
		Index: &console.Dated[escrow.Contract]{
			Scan: func(v *console.Visit, after store.Cursor) escrow.Rows {
				return escrow.Queue(v.View, "", after)
			},
			OldestFirst: true,
			At:          func(c escrow.Contract) store.Time { return c.Dispute.OpenedAt },
			Get:         func(v *console.Visit, id store.ID) (escrow.Contract, bool) { return escrow.Get(v.View, id) },
		},
		Value: func(_ *console.Visit, c escrow.Contract) console.Value {
			return console.ValueOf(c.Terms.Amount, c.Terms.Currency)
		},
		Matter: func(v *console.Visit, c escrow.Contract) console.Matter {
			return console.Matter{ID: c.ID, Since: c.Dispute.OpenedAt, Own: v.Is(c.Buyer, c.Seller), Others: awaitsOthers(v, c.Approvals)}
		},
	}
}

// fillDispute adds as many files as the three sides can have in one dispute.
func fillDispute(v *console.Visit, c escrow.Contract, card *console.Card) {
	fillContract(v, c, card)
	var links console.HTML
	files, _ := store.Collect(escrow.EvidenceOf(v.View, c.ID, nil), 3*escrow.MaxEvidence)
	for _, e := range files {
		links += console.Text("<div>%v %v</div>", evidenceLink(v, &e), console.Quiet("from the "+e.Side))
	}
	card.Facts = append(card.Facts, console.F("Evidence", cmp.Or(links, "None")))
	card.Note = console.Link(path("contracts", c.ID), "Open the contract")
}

var partiesNote = note("The buyer and the seller see this note, but not your name.")

// disputeActs are the ways out of escrow. A contract needs no dispute to be unwound.
func disputeActs(v *console.Visit, c *escrow.Contract) []console.Ask {
	if !c.Status.Holds() {
		return nil
	}
	acts := []console.Ask{resolution(c, escrow.ToBuyer, "Refund", console.Text("The whole amount is refunded to %v.", nameOf(v, c.Buyer)))}
	if c.Seller != "" {
		acts = append(acts, resolution(c, escrow.ToSeller, "Release", console.Text("The whole amount, less the fee, is paid to %v.", nameOf(v, c.Seller))), split(c))
	}
	if c.Status != escrow.Disputed {
		return acts
	}
	return append(acts, console.Ask{
		Open: "Reject…", Question: "The dispute ends and the money stays in escrow. The buyer can then release it to the seller.", Fields: []console.Field{partiesNote}, Button: "Reject the dispute",
		Request: console.Post(route("/escrow/%v/dispute/reject", c.ID), nil), Done: "<b>Rejected the dispute.</b>", Refused: "Not rejected",
	})
}

// split is filled in with the shares that somebody has proposed.
func split(c *escrow.Contract) console.Ask {
	currency := c.Terms.Currency
	buyer := console.Field{Name: "buyer_amount", Label: "To the buyer, in " + currency, Hint: amountHint, Currency: currency, Decimal: true}
	seller := console.Field{Name: "seller_amount", Label: "To the seller, in " + currency, Hint: "Before the escrow fee is deducted", Currency: currency, Decimal: true}
	if r, _ := c.Proposed(); r.Outcome == escrow.Split {
		buyer.Value, seller.Value = money.Editable(r.Buyer, currency), money.Editable(r.Seller, currency)
	}
	return resolution(c, escrow.Split, "Split", "The two shares must add up to the contract’s amount.", buyer, seller)
}

func resolution(c *escrow.Contract, outcome escrow.Outcome, verb string, effect console.HTML, fields ...console.Field) console.Ask {
	sum := console.Sum(c.Terms.Amount, c.Terms.Currency)
	return console.Ask{
		Open: verb + "…", Question: effect + " The money moves with the last required approval. This cannot be undone.", Fields: append(fields, partiesNote),
		Button: verb + " " + sum, Request: console.Post(route("/escrow/%v/dispute/resolve", c.ID), body{"outcome": outcome}), Counts: true,
		Done: console.Text("<b>Paid out %v.</b> %v", sum, console.Link(path("contracts", c.ID), "See the contract")), Refused: "Not resolved",
	}
}
