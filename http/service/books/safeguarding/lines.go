package safeguarding

import (
	"cmp"
	"iter"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// strayLines are the lines that no payment has booked under their id.
type strayLines struct {
	waiting map[lineID]bool
	// awaited has the amounts of the waiting lines, and named the payments that a waiting or dismissed debit names.
	awaited map[sum]bool
	named   map[store.ID]bool
	// awaitedTransfers has the amounts of those waiting lines that name another bank account of their ledger.
	awaitedTransfers map[sum]bool

	dismissed []*dismissal
	bySum     map[sum][]*dismissal
	byPayment map[store.ID][]*dismissal
	alike     lookalikes
}

func newStrayLines() strayLines {
	return strayLines{
		waiting: map[lineID]bool{}, awaited: map[sum]bool{}, named: map[store.ID]bool{}, awaitedTransfers: map[sum]bool{},
		bySum: map[sum][]*dismissal{}, byPayment: map[store.ID][]*dismissal{},
		alike: lookalikes{restated: map[original]bool{}, returns: map[sum][]statedReturn{}},
	}
}

func (l *strayLines) addDismissal(d *dismissal) {
	key := sum{d.currency, d.amount}
	l.dismissed = append(l.dismissed, d)
	l.bySum[key] = append(l.bySum[key], d)
}

// addClosed keeps a line for the payment that it names. A line that is attached to a payout stands for that payout
// before any other does, such as a dismissed repeat, and for nothing else of its amount.
func (l *strayLines) addClosed(u *payment.Unmatched, d *dismissal) {
	if u.Reason == payment.Attached {
		l.dismissed = append(l.dismissed, d)
		l.byPayment[u.Payment] = slices.Insert(l.byPayment[u.Payment], 0, d)
		return
	}
	l.addDismissal(d)
	l.byPayment[u.Payment] = append(l.byPayment[u.Payment], d)
}

type lineID struct{ api, external string }

type sum struct {
	currency string
	amount   ledger.Amount
}

// dismissal is a line that a person has closed without a posting.
type dismissal struct {
	booking
	currency string
	doubtful bool          // so the person has said that it repeats another
	used     bool          // it stands for the bank's side of something in the books
	excess   ledger.Amount // see excessOf
}

// partRows is how many rows one view serves.
const partRows = 1024

// scan iterates over a list in parts.
func scan[T any](s *survey, list func(*store.View, store.Cursor) iter.Seq2[store.Cursor, T], visit func(*store.View, *T)) error {
	var after store.Cursor
	for more := true; more; {
		if err := s.account.books.Part(func(v *store.View) {
			var rows []T
			rows, after = store.Collect(list(v, after), partRows)
			for i := range rows {
				visit(v, &rows[i])
			}
		}); err != nil {
			return err
		}
		more = after != nil
	}
	return nil
}

// readLines reads what waits before what has ended, so a line that is cleared meanwhile counts as waiting.
func (s *survey) readLines() error {
	s.lines = newStrayLines()
	for _, waits := range [...]bool{true, false} {
		for _, api := range s.account.apis {
			if err := scan(s, func(v *store.View, after store.Cursor) iter.Seq2[store.Cursor, payment.Unmatched] {
				return payment.AllUnmatched(v, api, waits, after)
			}, s.addLine); err != nil {
				return err
			}
		}
	}
	s.lines.addLookalikes()
	return nil
}

func (s *survey) addLine(v *store.View, u *payment.Unmatched) {
	line := booking{bank: true, amount: u.Amount, day: s.calendar.DayAt(u.At), reference: u.External}
	if u.Debit {
		line.amount = -u.Amount
	}
	l, stored := payment.LineOf(v, u.Tenant, u.External)
	if stored {
		line.day = dayOfLine(s.calendar, &l)
	}
	id := lineID{u.Tenant, u.External}
	if u.Rail != payment.Bank || l.At > s.moment || s.lines.waiting[id] {
		return
	}
	s.of(u.Currency).atBank = true
	s.lines.waiting[id] = u.Waits() || u.EndedAt > s.moment
	waitsOrWasDismissed := u.Waits() || cmp.Or(u.Cleared, payment.AsDismissed) == payment.AsDismissed
	if u.Debit && waitsOrWasDismissed {
		s.lines.named[u.Payment] = true
	}
	s.lines.alike.note(v, u, &l)
	switch {
	case u.Cleared == payment.AsProviderPayout && !s.lines.waiting[id]:
		if f := s.of(u.Currency); line.day <= s.day {
			f.atStripe = s.sum(f.atStripe, -line.amount)
		}
	case s.lines.waiting[id]:
		s.lines.awaited[sum{u.Currency, line.amount}] = true
		if line.day <= s.day && !s.countsElsewhere(v, &l, true) {
			s.wait(u, line)
			s.noteUnclaimed(v, u, &l)
		}
	case u.Cleared == payment.AsPayout, u.Cleared == payment.AsSplit: // Its payout accounts for it, or its parts do.
	case u.Cleared.IsOwn(), u.Cleared == payment.AsBlocked, u.Cleared == payment.AsDebit && !bookedAs(v, u):
		s.pair(u.Currency, "", line, s.inBooks(line.amount, u.EndedAt))
	case u.Cleared != payment.AsReturn && !bookedAs(v, u) && !s.countsElsewhere(v, &l, false):
		d := &dismissal{booking: line, currency: u.Currency, doubtful: u.Reason == payment.Doubtful, excess: excessOf(v, u)}
		s.lines.addClosedOrLookalike(v, u, &l, d)
	case u.Cleared != payment.AsReturn && bookedAs(v, u) && line.day <= s.day:
		f := s.of(u.Currency)
		f.explained = s.sum(f.explained, excessOf(v, u))
	}
}

func (s *survey) wait(u *payment.Unmatched, line booking) {
	e := line.entry(Unmatched, Waiting, u.Payment)
	if f := s.of(u.Currency); u.Reason == payment.Doubtful {
		f.doubtful = append(f.doubtful, e)
		s.assume(u.Currency, line.day, min(line.amount, 0)) // In doubt the money has left, and none has come.
	} else {
		s.add(u.Currency, e)
	}
}

// bookedAs reports whether a payment has the id of a line, and so accounts for it.
func bookedAs(r store.Reader, u *payment.Unmatched) bool {
	_, found := payment.Find(r, u.Tenant, payment.Bank, u.External)
	p, _ := payment.Get(r, u.Tenant, u.Payment)
	return found || p.Out.ReturnedBy == u.External
}

// dayOfLine is the day of the bank's booking. For a line without a date it is the day of the import.
func dayOfLine(calendar ledger.Calendar, l *payment.Line) ledger.Day {
	if l.Undated {
		return calendar.DayAt(l.At)
	}
	return dayOf(l.Day)
}

// countsElsewhere reports whether another API on the bank account has imported the same line, and has a better claim to it.
// A booked line comes before a waiting one, that before a dismissed one, and among equals the first API.
func (s *survey) countsElsewhere(r store.Reader, l *payment.Line, waits bool) bool {
	for at, api := range s.account.apis {
		if api == l.Tenant || l.Number == 0 {
			continue
		}
		clue, day := payment.Clue{Tenant: api, Currency: l.Currency, Amount: l.Amount}, l.Day
		if len(l.References) > 0 {
			clue.Reference = l.References[0]
		}
		if l.Undated {
			day = 0
		}
		for twin := range payment.Lines(r, clue, day, day) {
			if clue.Reference == "" {
				isSameLine := twin.Occurrence == l.Occurrence && sameText(&twin, l)
				if !isSameLine {
					continue
				}
			}
			u, stray := payment.FindUnmatched(r, api, payment.Bank, twin.External)
			booked := !stray || cmp.Or(u.Cleared, payment.AsDismissed) != payment.AsDismissed || bookedAs(r, &u)
			onlyTwinWaits := u.Waits() && !waits
			isFirstAmongEquals := u.Waits() == waits && at < slices.Index(s.account.apis, l.Tenant)
			if booked || onlyTwinWaits || isFirstAmongEquals {
				return true
			}
		}
	}
	return false
}

func sameText(a, b *payment.Line) bool {
	return slices.ContainsFunc(a.Mentions, func(m payment.Mention) bool {
		theirs, mentioned := b.In(m.Format)
		return mentioned && theirs.Text == m.Text
	})
}

// settleOtherwise lets dismissed lines settle what was paid without a payment, as far as that goes.
// The rest of them is part of the difference.
func (s *survey) settleOtherwise() {
	slices.SortStableFunc(s.lines.dismissed, func(a, b *dismissal) int { return cmp.Compare(a.day, b.day) })
	for _, d := range s.lines.dismissed {
		if d.used || d.doubtful || d.day > s.day {
			continue
		}
		f := s.of(d.currency)
		paid, refunded := min(max(-d.amount, 0), f.paid), min(max(d.amount, 0), f.refunded)
		f.paid, f.refunded, d.amount = f.paid-paid, f.refunded-refunded, d.amount+paid-refunded
		s.add(d.currency, d.entry(Difference, Dismissed, ""))
	}
}
