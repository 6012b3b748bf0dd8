package safeguarding

import (
	"slices"

	"coffer/fsm/payment"
	"coffer/store"
)

// lookalikes finds the dismissed credits that repeat nothing, because the bank has stated the money that they
// resemble in another line of their format. The card network's credit is one if a notice or a return happens to
// have its amount. A debit, or a credit that names somebody, keeps its doubt, so that cards never explain it away.
type lookalikes struct {
	credits []doubtedLine
	// restated has the lines that another format has stated again under their reference.
	restated map[original]bool
	// returns has the lines that name a payout whose return was entered by hand.
	returns map[sum][]statedReturn
}

type doubtedLine struct {
	unmatched payment.Unmatched
	line      payment.Line
	dismissal *dismissal
}

// original is a line that lines of another format may repeat.
type original struct {
	api    string
	number uint64
	format string // of the possible repeats
}

type statedReturn struct {
	line    payment.Line
	entered payment.Day
}

// note keeps a line that may end the doubt about another.
func (a *lookalikes) note(r store.Reader, u *payment.Unmatched, l *payment.Line) {
	if l.Amount <= 0 || len(l.Mentions) == 0 {
		return
	}
	if restates(r, l) {
		a.restated[originalOf(l)] = true
	}
	p, _ := payment.Get(r, u.Tenant, u.Payment)
	if p.Status != payment.Returned || p.Amount != l.Amount || l.Names == 0 {
		return
	}
	if _, hasLine := payment.LineOf(r, u.Tenant, p.Out.ReturnedBy); !hasLine {
		key := sum{l.Currency, l.Amount}
		a.returns[key] = append(a.returns[key], statedReturn{*l, payment.DayOf(p.Out.ReturnedAt)})
	}
}

func originalOf(l *payment.Line) original { return original{l.Tenant, l.Like, l.Mentions[0].Format} }

// restates reports whether a line has a reference of the line that it may repeat, which only other formats have stated.
func restates(r store.Reader, l *payment.Line) bool {
	like, _ := payment.LineAt(r, l.Tenant, l.Like)
	_, hasFormat := like.In(l.Mentions[0].Format)
	isShared := func(reference string) bool { return slices.Contains(like.References, reference) }
	return !hasFormat && slices.ContainsFunc(l.References, isShared)
}

// isNoRepeat needs all lines to have been noted.
func (a *lookalikes) isNoRepeat(l *payment.Line) bool {
	if l.Like != 0 {
		return a.restated[originalOf(l)]
	}
	return slices.ContainsFunc(a.returns[sum{l.Currency, l.Amount}], func(back statedReturn) bool {
		_, hasFormat := back.line.In(l.Mentions[0].Format)
		inTime := back.entered.Plus(-payment.LateEntryDays) <= l.Day && l.Day <= back.entered.Plus(payment.NearDays)
		return back.line.Tenant == l.Tenant && hasFormat && inTime && back.line.Like != l.Number
	})
}

// addClosedOrLookalike leaves a credit that may be a lookalike to addLookalikes.
func (l *strayLines) addClosedOrLookalike(r store.Reader, u *payment.Unmatched, line *payment.Line, d *dismissal) {
	isPlainCredit := line.Amount > 0 && line.Names == 0 && !line.Reversal
	if d.doubtful && isPlainCredit && len(line.Mentions) > 0 && !restates(r, line) {
		l.alike.credits = append(l.alike.credits, doubtedLine{*u, *line, d})
		return
	}
	l.addClosed(u, d)
}

// addLookalikes lets each credit that repeats nothing count like a line that was never in doubt.
func (l *strayLines) addLookalikes() {
	for i := range l.alike.credits {
		c := &l.alike.credits[i]
		if l.alike.isNoRepeat(&c.line) {
			c.dismissal.doubtful = false
			c.unmatched.Payment = "" // It is that of the line which it resembles.
		}
		l.addClosed(&c.unmatched, c.dismissal)
	}
}
