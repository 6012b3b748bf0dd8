package staff

import (
	"cmp"
	"iter"

	"coffer/fsm/approval"
	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/fsm/screening"
	"coffer/http/console"
	"coffer/store"
)

func decisions() console.Queue {
	return console.QueueOf[hotwallet.Transaction]{
		Kind: "Payouts", Roles: members, Rows: undecided, Fill: fill,
		Value: func(v *console.Visit, t hotwallet.Transaction) console.Value {
			c := treasury.CustomerOf(v.View, t)
			return console.Value{Decimal: string(c.Tokens(t.Amount)), Currency: cmp.Or(c.Custody.Chain.Symbol, "tokens")}
		},
		Matter: func(v *console.Visit, t hotwallet.Transaction) console.Matter {
			return console.Matter{ID: t.ID, Since: t.CreatedAt, Others: !decides(v, t)}
		},
		Head: func(v *console.Visit, t hotwallet.Transaction) console.Card {
			c := treasury.CustomerOf(v.View, t)
			return console.Card{Title: console.Text("Payout of %v", c.Profile.Name), Asked: asked(v, t), Sum: console.Plain(sum(c, t.Amount))}
		},
	}
}

// undecided reads page by page, since the menu wants only the first. The pages grow, because
// each one walks past the keys of those before it.
func undecided(v *console.Visit) iter.Seq2[store.Cursor, hotwallet.Transaction] {
	const firstRows = 128
	return func(yield func(store.Cursor, hotwallet.Transaction) bool) {
		f := visible(v, "", hotwallet.Waiting)
		for skip, total := 0, 1; skip < total; skip += skip + firstRows {
			var page []hotwallet.Transaction
			page, total = hotwallet.List(v.View, f, skip, skip+firstRows)
			for _, t := range page {
				if !yield(nil, t) {
					return
				}
			}
		}
	}
}

func decides(v *console.Visit, t hotwallet.Transaction) bool {
	customer := store.ID(t.Customer)
	return t.Status() == hotwallet.Waiting && !isHeld(v, t) && access.Require(v.View, v.Actor(), customer, access.Decide) == nil &&
		access.Apart(v.View, v.Actor(), customer, t.Request.Person) == nil
}

// isHeld reports whether screening keeps a payout from going either way. The readers of this console
// are customers, so its pages only leave out the buttons, and never say why.
func isHeld(v *console.Visit, t hotwallet.Transaction) bool {
	isUnsigned := t.State == custody.Requested || t.State == custody.Approved
	return t.Kind == hotwallet.Withdraw && isUnsigned && screening.Holds(v.View, t.ID)
}

func asked(v *console.Visit, t hotwallet.Transaction) console.HTML {
	if t.Request.By == "" {
		return ""
	}
	if _, byKey := identity.FindKey(v.View, t.Request.By); byKey {
		return console.Text("Requested %v with %v, which %v created.", v.When(t.CreatedAt), name(v, t.Request.By), name(v, t.Request.Person))
	}
	return console.Text("Requested %v by %v.", v.When(t.CreatedAt), name(v, t.Request.By))
}

func fill(v *console.Visit, t hotwallet.Transaction, card *console.Card) {
	c := treasury.CustomerOf(v.View, t)
	totals := c.Custody.TotalsOf(v.View, t.User)
	card.Facts = console.Facts{
		console.F("To", mono(t.To)), console.F("Customer", customerLink(c)), console.F("User", t.User),
		console.F("The user has deposited", sum(c, totals.Deposited)), console.F("The user was paid", sum(c, totals.Spent)),
		console.F("Exact amount", mono(string(c.Tokens(t.Amount)))), console.F("Payout", console.Link(path("transactions", t.ID), t.ID)),
	}
	if _, isDeserted := access.Deserted(v.View, store.ID(t.Customer)); !isDeserted && t.Remark == hotwallet.UnclaimedRemark {
		t.Remark = "This payout was requested while the tokens were unclaimed. The customer’s staff have access again, so leave the decision to the customer"
	}
	card.Check(t.Remark != "", console.Plain(explainRemark(t.Remark)), "")
	card.Check(!c.Custody.Covers(v.View, c.Tokens(t.Amount)), "The hot wallet’s balance is too low for this payout.", "The hot wallet holds enough.")
	checkTroubles(c.Custody, card)
	card.Acts, card.Note = verdicts(c, t), console.Text("Unless it is approved or rejected, the payout expires %v.", v.When(t.ExpiresAt))
	card.Lapsed(approval.LapseOf(v.View, t.Request.By)) // a payout is the customer's, and outlasts its asker's role
}

func checkTroubles(c hotwallet.Customer, card *console.Card) {
	card.Check(c.Paused(), "The customer’s payouts are paused. Nothing is signed until the pause ends.", "")
	for _, p := range c.Problems {
		card.Unusual = append(card.Unusual, console.Plain(p.Text()))
	}
}

const withdrawals = "/api/v1/assetsTransaction/withdraw/"

func verdicts(c treasury.Customer, t hotwallet.Transaction) []console.Ask {
	amount := sum(c, t.Amount)
	verdict := func(approve bool) console.Request {
		return console.Post(withdrawals+"approve", body{"transactionId": t.ID, "approve": approve})
	}
	return []console.Ask{{
		Open: "Approve…", Question: console.Text("Send %v to %v? The payout cannot be reversed.", amount, mono(t.To)),
		Button: "Send " + amount, Request: verdict(true), Refused: "Not sent",
		Done: console.Text("<b>Approved %v.</b> %v", amount, console.Link(path("transactions", t.ID), "Watch the payout")),
	}, {
		Open: "Reject…", Question: console.Text("Reject the payout of %v? Nothing is sent.", amount),
		Button: "Reject the payout", Grave: true, Request: verdict(false), Refused: "Not rejected", Done: "<b>Rejected.</b>",
	}}
}

// cancellation promises nothing: the payout may be signed before the button is pressed.
func cancellation(t hotwallet.Transaction) console.Ask {
	return console.Ask{
		Open: "Cancel…", Question: "Cancel this payout? If it is already signed, the blockchain may still carry it out.",
		Button: "Cancel the payout", Grave: true, Request: console.Post(withdrawals+"cancel", body{"transactionId": t.ID}),
		Refused: "Not cancelled", Done: "<b>Requested the cancellation.</b> Do not pay again until the payout’s status is “cancelled”.",
	}
}

func higherFee(t hotwallet.Transaction) console.Ask {
	return console.Ask{
		Open: "Speed up…", Question: "Resend the payout with a network fee that is at least 12.5 % higher? Only one version can be mined, so it is not paid twice.",
		Button: "Raise the fee", Request: console.Post(withdrawals+"speed-up", body{"transactionId": t.ID}),
		Refused: "Not raised", Done: "<b>Requested a higher fee.</b> The payout is signed again if the higher fee is within the configured maximum and the hot wallet has enough gas.",
	}
}
