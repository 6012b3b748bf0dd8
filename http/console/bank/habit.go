package bank

import (
	"cmp"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/store"
)

// agreeing is how many of the latest similar lines must have been booked alike for a suggestion to be ticked.
const agreeing = 3

// maxGrowth is how many times as large as the earlier ones a charge or an income may be, and still be ticked.
const maxGrowth = 3

// habit is how earlier lines that resemble a line were booked.
type habit struct {
	as      payment.ClearAs
	account store.ID // of a ledger
	reason  console.HTML
	isFirm  bool // nothing speaks against booking the line in the same way
}

// findHabit takes the latest booking among the lines that resemble a line most. Those with the same counterparty and text
// count first, because one counterparty may be paid for several things. Then come those with the same counterparty, and last
// those that share only the text.
func findHabit(v *console.Visit, u *payment.Unmatched) (h habit, found bool) {
	l, _ := v.Stated(*u)
	if l.Reversal {
		return habit{}, false
	}
	all := l.Precedents(v.View)
	ofParty := all.OfParty
	if len(ofParty) == 0 {
		ofParty = all.OfName
	}
	ofBoth := slices.DeleteFunc(slices.Clone(ofParty), func(p payment.Precedent) bool { return p.Wording != l.Wording || l.Wording == 0 })
	for _, similar := range []struct {
		precedents []payment.Precedent
		inCommon   string
	}{{ofBoth, "counterparty and text"}, {ofParty, "counterparty"}, {all.OfWording, "text"}} {
		usable := slices.DeleteFunc(slices.Clone(similar.precedents), func(p payment.Precedent) bool { return isClosed(v, p.Account) })
		if len(usable) > 0 {
			return habitOf(v, &l, usable[:min(len(usable), agreeing)], similar.inCommon), true
		}
	}
	return habit{}, false
}

func isClosed(v *console.Visit, account store.ID) bool {
	a, _ := ledger.Get(v.View, account)
	return a.Flags&ledger.Closed != 0
}

// habitOf describes the first of some precedents, which are the latest that have something in common with the line.
func habitOf(v *console.Visit, l *payment.Line, latest []payment.Precedent, inCommon string) habit {
	last := &latest[0]
	h := habit{as: last.As, account: last.Account, reason: console.Text("The last line with the same %v was booked this way", inCommon)}
	isOtherwise := func(p payment.Precedent) bool { return p.As != last.As || p.Account != last.Account }
	if slices.ContainsFunc(latest, isOtherwise) {
		h.reason += ", but an earlier one was not"
		return h
	}
	if len(latest) > 1 {
		h.reason = console.Text("The last %v lines with the same %v were booked this way", len(latest), inCommon)
	}
	a, _ := ledger.Get(v.View, last.Account)
	hasSameIBAN := l.Party != 0 && l.Party == last.Party
	isCustomers := a.Kind == ledger.Liability
	largest := slices.MaxFunc(latest, func(a, b payment.Precedent) int { return cmp.Compare(a.Amount, b.Amount) }).Amount
	switch {
	case !isCustomers && max(l.Amount, -l.Amount)/maxGrowth > largest:
		h.reason += ", but had a much smaller amount"
	case isCustomers && len(latest) == 1 && l.Wording != last.Wording: // The payer may be a service that pays for many customers.
		h.reason += ", but had another text"
	case hasSameIBAN:
		h.isFirm = true
	case l.Party != 0 && last.Party != 0:
		h.reason += ", but this line has another IBAN"
	case l.PartyName != last.PartyName:
		h.reason += ", but this line has another counterparty"
	default:
		// Many customers write the same text, so a text alone does not tell whose money a line is.
		h.isFirm = l.PartyName != 0 || !isCustomers
	}
	return h
}
