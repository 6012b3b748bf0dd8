package bank

import (
	"slices"

	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
)

// proposal is what the list of unmatched lines shows beside one line.
type proposal struct {
	what     console.HTML
	reasons  []console.HTML
	warning  console.HTML
	request  console.Request // zero unless one click can ask for it
	isTicked bool
	// takesAccount means that nothing is suggested and nothing speaks against a booking, so the list asks for an account.
	takesAccount bool
}

func (p *proposal) label() console.HTML {
	label := p.what
	for _, reason := range p.reasons {
		label += console.Text("<small>%v.</small>", reason)
	}
	if p.warning != "" {
		label += warningText(p.warning)
	}
	return label
}

const undoneWords = "Staff have undone this line’s earlier booking or match"

// propose finds the best suggestion for a line. A transaction or payout that fits comes before any booking, because booking
// the line would then count its money twice. A line with a warning is never ticked.
func (f *lineForms) propose() proposal {
	v, u := f.v, &f.u
	why, isRisk := v.WhyUnmatched(u)
	switch {
	case isAsked(v, u):
		return proposal{what: console.Quiet("Pending approval")}
	case u.Held(v.View, payment.AsCredit):
		return proposal{what: console.Quiet("Sanctions screening has not cleared this line")}
	case u.Rail != payment.Bank:
		return proposal{what: console.Quiet(why)}
	case u.Undone && isRisk:
		return proposal{what: console.Quiet(undoneWords), warning: why}
	case u.Undone:
		return proposal{what: console.Quiet(undoneWords)}
	}
	p, fits := f.proposeMatch()
	switch {
	case isRisk:
		p.warning = why
		p.isTicked = false
	case !fits:
		p = f.proposeBooking()
	}
	return p
}

// proposeMatch reports whether any transaction or payout may be the line's money.
func (f *lineForms) proposeMatch() (p proposal, fits bool) {
	suggested, isClear, unreadable := f.suggested()
	var id string
	var label console.HTML
	if len(suggested) > 0 && unreadable == nil {
		unreadable = console.TryArchive(func() { id, label = suggested[0].describe() })
	}
	switch {
	case unreadable != nil:
		return proposal{warning: "Older transactions could not be compared with this line, because the archive is not mounted"}, true
	case len(suggested) == 0:
		return proposal{}, false
	case len(suggested) > 1 && suggested[1].fit == suggested[0].fit:
		return proposal{what: "Several transactions or payouts fit", reasons: []console.HTML{console.Plain(fitWords[suggested[0].fit])}}, true
	}
	best := &suggested[0]
	p = proposal{what: console.Text("Match with %v", label), reasons: []console.HTML{console.Plain(fitWords[best.fit])}}
	if best.amount != f.sum() {
		p.reasons = append(p.reasons, console.Text("Its amount is %v", console.Sum(max(best.amount, -best.amount), f.u.Currency)))
		return p, true
	}
	p.request = f.request(asMatch)
	p.request.Body["matches"] = []string{id}
	p.isTicked = isClear
	if _, isRecurring := findHabit(f.v, &f.u); isRecurring && best.fit == hasAmount {
		p.reasons = append(p.reasons, "Earlier lines like this one were booked, not matched")
		p.isTicked = false
	}
	return p, true
}

// ownWords say how a line of a payment API is booked as the company's own money.
var ownWords = map[payment.ClearAs]string{payment.AsCharge: "bank charge", payment.AsInterest: "interest", payment.AsCapital: "capital"}

func (f *lineForms) proposeBooking() proposal {
	s := suggestPayees(f.v, f.u)
	switch {
	case len(s.found) > 0 && (f.ofLedger || !f.u.Debit):
		return f.proposePayee(s.found)
	case s.habit.as.IsOwn():
		what := console.Text("Book as <b>%v</b>", ownWords[s.habit.as])
		return proposal{what: what, reasons: []console.HTML{s.habit.reason}, request: f.request(s.habit.as), isTicked: s.habit.isFirm}
	}
	return proposal{what: console.Quiet("No suggestion"), takesAccount: f.ofLedger}
}

func (f *lineForms) proposePayee(found []suggestion) proposal {
	best := &found[0]
	p := proposal{reasons: slices.Clone(best.reasons), request: f.request(f.assignedAs()), isTicked: best.isFirm && len(found) == 1}
	if f.ofLedger {
		p.what = console.Text("Book to %v", accountName(f.v, best.payee))
		p.request.Body["account"] = best.typed(f.v)
		// A transfer has a line at each bank, and only one of the two may be booked.
		p.isTicked = p.isTicked && !book.MirrorsBank(f.v.View, f.u.Ledger(), best.payee)
	} else {
		p.what = console.Text("Credit to %v", describePayee(f.v, f.u.Tenant, best.payee))
		p.request.Body["payee"] = best.typed(f.v)
	}
	if len(found) > 1 {
		p.warning = console.Text("%v may fit too. Open the line to compare", console.Count(len(found)-1, "other recipient", "other recipients"))
	}
	if !f.ofLedger {
		return p
	}
	if risks := f.risksOfBooking(best.payee); len(risks) > 0 {
		p.warning = risks[0]
		p.isTicked = false
	}
	return p
}
