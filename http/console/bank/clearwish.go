package bank

import (
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/console"
	"coffer/http/personal"
	"coffer/store"
)

// clearingQueue is the lines of a platform that one person wants cleared, and a second decides.
func clearingQueue(platform, home string, roles []string) console.Queue {
	return console.QueueOf[approval.Wish]{
		Kind: "Second approvals", Roles: roles, Index: console.WaitingWishes(home), Fill: fillClearing,
		Value: func(v *console.Visit, w approval.Wish) console.Value {
			u, known := payment.GetUnmatched(v.View, platform, approval.InputOf(w.Act, payment.ClearLine).ID)
			if !known {
				return console.Value{}
			}
			return console.ValueOf(u.Amount, u.Currency)
		},
		Matter: func(v *console.Visit, w approval.Wish) console.Matter {
			order := approval.InputOf(w.Act, payment.ClearLine)
			if order.Tenant != platform {
				return console.Matter{}
			}
			return console.Matter{ID: w.ID, Since: w.CreatedAt, Others: v.Is(w.AskedBy) && w.Act.TakesTwo(v.View), Own: clearingStake(v, w, order).Reader}
		},
		Head: func(v *console.Visit, w approval.Wish) console.Card {
			order := approval.InputOf(w.Act, payment.ClearLine)
			u, known := payment.GetUnmatched(v.View, platform, order.ID)
			if !known {
				return console.Card{Title: "Clearing a line that waits no more", Asked: v.WishAsked(w)}
			}
			return console.Card{
				Title: console.Text("Clearing %v %v: %v", console.Side(u.Debit), u.External, clearingWords(u, order.As).button),
				Sum:   console.Amount(u.Amount, u.Currency), Asked: v.WishAsked(w),
			}
		},
	}
}

func fillClearing(v *console.Visit, w approval.Wish, c *console.Card) {
	decide := func(approve bool) console.Request {
		return console.Post(v.Console().Root()+linesPath+"/decide", map[string]any{"id": w.ID, "approve": approve})
	}
	c.Note = v.WishEnds(w)
	c.Acts = []console.Ask{{
		Open: "Reject…", Question: "No money moves.", Button: "Reject request", Request: decide(false),
		Done: "<b>Rejected the request.</b>", Refused: "Not rejected",
	}}
	order := approval.InputOf(w.Act, payment.ClearLine)
	u, known := payment.GetUnmatched(v.View, order.Tenant, order.ID)
	if !known || !u.Waits() {
		c.Unusual = []console.HTML{"The line has been dealt with since, so this can only be rejected"}
		return
	}
	v.DescribeLine(u, c)
	if u.Held(v.View, order.As) {
		v.AwaitScreening(c, "", c.Acts...)
		return
	}
	words, to := clearingWords(u, order.As), describeClearing(v, u, order, c)
	c.Check(order.NoPayout, "The first person says that it is not the debit or the return of a payout", "")
	c.Facts = append(c.Facts, console.F("Note", v.People.Text(order.Note)))
	c.Acts = append([]console.Ask{{
		Open: "Approve…", Question: console.Text("<b>%v</b>%v? %v", words.button, to, words.next), Button: words.button,
		Request: decide(true), Done: console.Text("<b>%v</b>%v.", words.done, to), Refused: "Not approved",
	}}, c.Acts...)
	c.Lapsed(w.Lapse(v.View))
	c.AtStake(clearingStake(v, w, order))
}

// clearingStake follows the checks of payment.ClearLine. The payees of other platforms are no accounts of staff.
func clearingStake(v *console.Visit, w approval.Wish, order payment.Clear) console.Stake {
	changesBalance := order.As == payment.AsCredit || order.As == payment.AsDebit
	switch {
	case order.To == "":
	case order.Tenant == identity.AEVION && changesBalance:
		payee, _ := wallet.Get(v.View, order.Tenant, order.To)
		return v.StakeIn(w, payee.Owner)
	case order.Tenant == identity.VirtuOZ && store.VersionOf(v.View) >= 3:
		return console.Stake{Asker: identity.SamePerson(v.View, w.AskedBy, order.To), Reader: v.Is(order.To)}
	}
	return console.Stake{}
}

// describeClearing adds what will be booked, and returns the end of a sentence such as " to Ann".
func describeClearing(v *console.Visit, u payment.Unmatched, order payment.Clear, c *console.Card) (to string) {
	switch order.As {
	case payment.AsCredit:
		name, facts := describePayee(v, order)
		c.Facts = append(c.Facts, facts...)
		return " to " + name
	case payment.AsDebit:
		name, facts := describePayee(v, order)
		c.Facts = append(c.Facts, facts...)
		v.CheckRecallBearer(&u, c, order.To)
		named, _ := payment.Get(v.View, u.Tenant, u.Payment)
		if named.Direction == payment.Out && named.Status == payment.Settled {
			c.Unusual = append(c.Unusual, "It names a payout that the customer has paid for. Agree only if the bank has paid it twice")
		}
		return " from " + name
	case payment.AsReturn:
		payer := personal.Value[payment.BankAccount](v.People, order.Payer)
		_, details := v.Stated(u)
		c.Facts = append(c.Facts, payerFacts(payer)...)
		if from, _, _ := money.ReadAccount(details.Account); from != payer.Number {
			c.Unusual = append(c.Unusual, "The bank has not stated that the money came from this account. Check it before you agree")
		}
		return " to " + payer.Owner
	case payment.AsPayout:
		_, charge, _ := u.AsPayout(v.View)
		c.Facts = append(c.Facts, console.F("Charge", console.Sum(charge, u.Currency)))
	case payment.AsSplit:
		describeSplit(v, u, order, c)
	case payment.AsCharge, payment.AsInterest:
		debit, credit := ledger.System(u.Tenant, ledger.Bank, u.Currency), ledger.System(u.Tenant, u.OwnAccount(order.As), u.Currency)
		if u.Debit {
			debit, credit = credit, debit
		}
		c.Facts = append(c.Facts, console.F("Debit", console.Mono(debit)), console.F("Credit", console.Mono(credit)))
	}
	return ""
}
