package console

import (
	"coffer/fsm/approval"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/personal"
	"coffer/store"
)

// clearingQueue is the lines of a platform that one person wants cleared, and a second decides.
func clearingQueue(platform, home string, roles []string) Queue {
	return QueueOf[approval.Wish]{
		Roles: roles, Rows: Wishes(home), Fill: fillClearing,
		Matter: func(v *Visit, w approval.Wish) Matter {
			if approval.InputOf(w.Act, payment.ClearLine).Tenant != platform {
				return Matter{}
			}
			return Matter{ID: w.ID, Since: w.CreatedAt, Others: w.AskedBy == store.ID(v.who.ID) && w.Act.TakesTwo(v.View)}
		},
		Head: func(v *Visit, w approval.Wish) Card {
			order := approval.InputOf(w.Act, payment.ClearLine)
			u, known := payment.GetUnmatched(v.View, platform, order.ID)
			if !known {
				return Card{Title: "Clearing a line that waits no more", Asked: v.WishAsked(w)}
			}
			return Card{
				Title: Text("Clearing %v %v: %v", side(u.Debit), u.External, clearingWords(u, order.As).button),
				Sum:   Amount(u.Amount, u.Currency), Asked: v.WishAsked(w),
			}
		},
	}
}

func fillClearing(v *Visit, w approval.Wish, c *Card) {
	decide := func(approve bool) Request {
		return Post(v.console.root+linesPath+"/decide", map[string]any{"id": w.ID, "approve": approve})
	}
	c.Note, c.Acts = v.WishEnds(w), []Ask{{
		Open: "Reject…", Question: "No money moves.", Button: "Reject request", Request: decide(false), Done: "<b>Rejected the request.</b>", Refused: "Not rejected",
	}}
	order := approval.InputOf(w.Act, payment.ClearLine)
	u, known := payment.GetUnmatched(v.View, order.Tenant, order.ID)
	if !known || !u.Waits() {
		c.Unusual = []HTML{"The line has been dealt with since, so this can only be rejected"}
		return
	}
	v.DescribeLine(u, c)
	words, to := clearingWords(u, order.As), v.describeClearing(u, order, c)
	c.Facts = append(c.Facts, F("Note", v.People.Text(order.Note)))
	c.Acts = append([]Ask{{
		Open: "Approve…", Question: Text("<b>%v</b>%v? %v", words.button, to, words.next), Button: words.button,
		Request: decide(true), Done: Text("<b>%v</b>%v.", words.done, to), Refused: "Not approved",
	}}, c.Acts...)
}

// describeClearing adds what will be booked, and returns the end of a sentence such as " to Ann".
func (v *Visit) describeClearing(u payment.Unmatched, order payment.Clear, c *Card) (to string) {
	switch order.As {
	case payment.AsCredit:
		name, facts := v.describePayee(order)
		c.Facts = append(c.Facts, facts...)
		return " to " + name
	case payment.AsDebit:
		name, facts := v.describePayee(order)
		c.Facts = append(c.Facts, facts...)
		named, _ := payment.Get(v.View, u.Tenant, u.Payment)
		if named.Direction == payment.Out && named.Status == payment.Settled {
			c.Unusual = append(c.Unusual, "It names a payout that the customer has paid for. Agree only if the bank has paid it twice")
		}
		return " from " + name
	case payment.AsReturn:
		payer := personal.Value[payment.BankAccount](v.People, order.Payer)
		_, details := v.stated(u)
		c.Facts = append(c.Facts, payerFacts(payer)...)
		if from, _, _ := money.ReadAccount(details.Account); from != payer.Number {
			c.Unusual = append(c.Unusual, "The bank has not stated that the money came from this account. Check it before you agree")
		}
		return " to " + payer.Owner
	case payment.AsCharge, payment.AsInterest:
		debit, credit := ledger.System(u.Tenant, ledger.Bank, u.Currency), ledger.System(u.Tenant, u.OwnAccount(order.As), u.Currency)
		if u.Debit {
			debit, credit = credit, debit
		}
		c.Facts = append(c.Facts, F("Debit", Mono(debit)), F("Credit", Mono(credit)))
	}
	return ""
}
