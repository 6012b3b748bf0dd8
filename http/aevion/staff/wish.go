package staff

import (
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/donation"
	"coffer/fsm/wallet"
	"coffer/http/console"
	"coffer/store"
)

// wish is the words for an act that waits for a second person.
type wish struct {
	title        string
	sum          console.Value
	button, done string       // "Refund 5.00 KZT", "Refunded 5.00 KZT"
	rest         console.HTML // ends the sentences that those begin: "to Ann"
	next         string       // what a yes brings about
	parties      []store.ID   // whom it concerns, where concernedBy may not know them
	fill         func(*console.Card)
}

const movesAtOnce = "The money moves at once."

var wishWords = map[string]func(*console.Visit, approval.Act) wish{
	wallet.IssueRefunds.Name:       refundWish,
	payment.SettlePayout.Name:      paidWish,
	payment.ConfirmCheckout.Name:   depositWish,
	payment.EndUnmatched.Name:      lineWish,
	donation.DisburseCampaign.Name: disbursementWish,
	donation.RefundDonation.Name:   donationWish,
}

// wishOf shows an act as its client has sent it if it has no words of its own, or if those need an
// archive file that cannot be read.
func wishOf(v *console.Visit, act approval.Act) wish {
	var unreadable error
	if words, known := wishWords[act.Command]; known {
		var own wish
		unreadable = console.TryArchive(func() { own = words(v, act) })
		if unreadable == nil {
			return own
		}
	}
	return wish{
		title: console.Words(act.Kind), button: "Approve request", done: "Approved the request", rest: "as it was sent", next: "It counts at once.",
		fill: func(c *console.Card) {
			c.Facts = console.Facts{console.F("Request", console.Mono(v.People.Text(act.Request)))}
			c.Check(unreadable != nil, console.HistoryUnavailable, "")
		},
	}
}

// wishQueue is what one holder of a role has asked another for.
func wishQueue(role string) console.Queue {
	return console.QueueOf[approval.Wish]{
		Kind: "Second approvals", Roles: []string{role}, Index: console.WaitingWishes(identity.AEVION), Fill: fillWish,
		Value: func(v *console.Visit, w approval.Wish) console.Value { return wishOf(v, w.Act).sum },
		Matter: func(v *console.Visit, w approval.Wish) console.Matter {
			if !slices.Contains(w.Act.Roles, role) || w.Act.Command == payment.ClearLine.Name { // it has a queue of its own
				return console.Matter{}
			}
			return console.Matter{ID: w.ID, Since: w.CreatedAt, Others: v.Concerned(w.AskedBy), Own: v.StakeIn(w, concernedBy(v, w.Act)...).Reader}
		},
		Head: func(v *console.Visit, w approval.Wish) console.Card {
			words := wishOf(v, w.Act)
			return console.Card{Title: console.Plain(words.title), Sum: words.sum.Amount(), Asked: v.WishAsked(w)}
		},
	}
}

func fillWish(v *console.Visit, w approval.Wish, c *console.Card) {
	words := wishOf(v, w.Act)
	c.Acts = []console.Ask{{
		Open: "Approve…", Question: console.Text("<b>%v</b> %v? %v", words.button, words.rest, words.next), Button: words.button,
		Request: decision("approvals", w.ID, "approve", nil), Done: console.Text("<b>%v</b> %v.", words.done, words.rest), Refused: "Not approved",
	}, rejection("request", "It is kept with the request. No money moves.", decision("approvals", w.ID, "reject", nil))}
	c.Note = v.WishEnds(w)
	c.Lapsed(w.Lapse(v.View))
	words.fill(c)
	c.AtStake(v.StakeIn(w, append(concernedBy(v, w.Act), words.parties...)...))
}

func paidWish(v *console.Visit, act approval.Act) wish {
	in := approval.InputOf(act, payment.SettlePayout)
	p, _ := payment.Get(v.View, identity.AEVION, in.ID)
	sum := console.Sum(p.Amount, p.Currency)
	return wish{
		title: "Paid by hand: payout to " + v.Name(p.Tenant, p.Owner), sum: console.ValueOf(p.Amount, p.Currency),
		button: "Mark " + sum + " paid", done: "Marked " + sum + " paid", rest: console.Text("to %v", v.Person(p.Tenant, p.Owner)),
		next: "The customer is told that the money has arrived.",
		fill: func(c *console.Card) {
			c.Facts = payoutFacts(v, &p)
			v.CheckLine(p.Tenant, console.Line{External: in.External, Debit: true, Amount: p.Amount, Currency: p.Currency}, c)
			c.Check(p.Out.Batch == 0, "No file has taken it to the bank", console.Text("File %v has taken it to the bank", p.Out.Batch))
			if v.IsScreened(&p) && p.Unpaid(v.View, in.External) {
				v.AwaitScreening(c, p.Owner, c.Acts...)
			}
		},
	}
}

func depositWish(v *console.Visit, act approval.Act) wish {
	in := approval.InputOf(act, payment.ConfirmCheckout)
	p, _ := payment.Get(v.View, identity.AEVION, in.ID)
	sum := console.Sum(in.Amount, p.Currency)
	return wish{
		title: "Credit by hand to " + v.Name(p.Tenant, p.Owner), sum: console.ValueOf(in.Amount, p.Currency),
		button: "Credit " + sum, done: "Credited " + sum, rest: console.Text("to %v", v.Person(p.Tenant, p.Owner)), next: "The customer can spend it at once.",
		fill: func(c *console.Card) {
			c.Facts = depositFacts(v, &p)
			v.CheckLine(p.Tenant, console.Line{External: in.External, Amount: in.Amount, Currency: p.Currency}, c)
			c.Check(in.Amount != p.Amount, console.Text("The customer announced %v", console.Sum(p.Amount, p.Currency)), "The customer announced this amount")
		},
	}
}

func lineWish(v *console.Visit, act approval.Act) wish {
	in := approval.InputOf(act, payment.EndUnmatched)
	u, _ := payment.GetUnmatched(v.View, identity.AEVION, in.ID)
	return wish{
		title: "Closing the unmatched line " + u.External, sum: console.ValueOf(u.Amount, u.Currency),
		button: "Close line", done: "Closed the line", rest: console.Plain(u.External), next: "No balance changes, and it can never be credited.",
		fill: func(c *console.Card) {
			c.Facts = console.Facts{console.F("What was done", v.People.Text(in.Reason))}
			v.DescribeLine(u, c)
			if u.Held(v.View, payment.AsDismissed) {
				v.AwaitScreening(c, "", c.Acts...)
			}
		},
	}
}
