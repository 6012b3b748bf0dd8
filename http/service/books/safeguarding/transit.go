package safeguarding

import (
	"cmp"
	"iter"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// transitDays is how long something stays in transit for which the other side has no booking at all.
const transitDays = 14

// booking is one side of a movement on the bank account: the bank's line, or the posting in the books.
// The zero value is a side that is missing.
type booking struct {
	bank      bool
	day       ledger.Day
	amount    ledger.Amount // what it adds to the bank's balance less that of the books
	reference string
	// isTransfer says that it belongs to a transfer between a ledger's bank accounts.
	isTransfer bool
}

func (b booking) entry(figure Figure, kind Kind, of store.ID) Entry {
	return Entry{Figure: figure, Kind: kind, Date: b.day.String(), Amount: b.amount, Reference: b.reference, Payment: of}
}

// inBooks is a posting that has brought an amount to the bank account. The books as of the moment lack a later one.
func (s *survey) inBooks(amount ledger.Amount, at store.Time) booking {
	if at > s.moment {
		return booking{day: ledger.LastDay, amount: -amount}
	}
	return booking{day: s.calendar.DayAt(at), amount: -amount}
}

// atBank is the line with an id, unless none was imported or it counts as waiting.
func (s *survey) atBank(r store.Reader, api, external string) booking {
	l, stored := payment.LineOf(r, api, external)
	if !stored || l.At > s.moment || s.lines.waiting[lineID{api, external}] {
		return booking{}
	}
	return booking{bank: true, day: dayOfLine(s.calendar, &l), amount: l.Amount, reference: external}
}

func (s *survey) readPayments() error {
	var unpaired batchedPayouts
	for _, api := range s.account.apis {
		for _, direction := range [...]payment.Direction{payment.In, payment.Out, payment.Funding} {
			if err := scan(s, func(v *store.View, after store.Cursor) iter.Seq2[store.Cursor, payment.Payment] {
				return payment.All(v, api, direction, after)
			}, func(v *store.View, p *payment.Payment) {
				if p.Rail == payment.Bank {
					s.addPayment(v, api, p, &unpaired)
				}
			}); err != nil {
				return err
			}
		}
	}
	for _, key := range unpaired.order {
		s.pairBatch(key.currency, unpaired.of[key])
	}
	return nil
}

// readReleases pairs the two postings of each credit that was blocked for a time. Its line is paired with what came after.
func (s *survey) readReleases() error {
	for _, api := range s.account.apis {
		if err := scan(s, func(v *store.View, after store.Cursor) iter.Seq2[store.Cursor, payment.Released] {
			return payment.Releases(v, api, after)
		}, func(_ *store.View, r *payment.Released) {
			s.pair(r.Currency, "", s.inBooks(r.Amount, r.From), s.inBooks(-r.Amount, r.Until))
		}); err != nil {
			return err
		}
	}
	return nil
}

// addPayment pairs each posting of a payment on the bank account with the bank's line. A payout of a batch
// that has no line of its amount is left in unpaired.
func (s *survey) addPayment(r store.Reader, api string, p *payment.Payment, unpaired *batchedPayouts) {
	moved := func(amount ledger.Amount, at store.Time, external string) {
		posting, line := s.inBooks(amount, at), s.atBank(r, api, external)
		// Version 1 kept no lines. What it has booked under an id of the bank came from a statement.
		hasLine := line.day != 0
		linesWereKept := at >= s.account.linesSince[api]
		debitNamesPayout := p.Direction == payment.Out && amount < 0 && s.lines.named[p.ID]
		if hasLine || linesWereKept || external == "" || debitNamesPayout {
			posting.reference = external
			if p.Out.Batch != 0 && amount < 0 && line.amount != amount {
				unpaired.add(batchID{api, p.Currency, p.Out.Batch}, batchedPayout{p.ID, s.calendar.DayAt(p.CreatedAt), posting, line})
				return
			}
			s.pair(p.Currency, p.ID, posting, line)
		}
	}
	returnCameBack := p.Status == payment.Returned && p.ReturnsLine()
	undone := p.Status == payment.Failed || returnCameBack
	switch {
	case undone: // Its lines cancel each other, and so do its postings.
		s.pair(p.Currency, p.ID, s.atBank(r, api, p.External), s.atBank(r, api, p.Out.ReturnedBy))
		s.assumeDebit(p, s.atBank(r, api, p.Out.ReturnedBy))
		if p.ReturnsLine() {
			s.pair(p.Currency, p.ID, s.inBooks(p.Amount, p.CreatedAt), s.inBooks(-p.Amount, cmp.Or(p.EndedAt, p.Out.ReturnedAt)))
		}
		return
	case p.ReturnsLine():
		line := s.atBank(r, api, p.Out.Line)
		if u, _ := payment.FindUnmatched(r, api, payment.Bank, p.Out.Line); line.day == 0 && !s.lines.waiting[lineID{api, p.Out.Line}] {
			line = booking{bank: true, day: s.calendar.DayAt(u.At), amount: p.Amount, reference: p.Out.Line} // Version 1 has imported it.
		}
		s.pair(p.Currency, p.ID, s.inBooks(p.Amount, p.CreatedAt), line)
	}
	amount := p.Amount
	isFundingDebit := p.Direction == payment.Funding && p.Status != payment.Credited
	if p.Direction == payment.Out || isFundingDebit {
		amount = -amount
	}
	switch p.Status {
	case payment.Credited, payment.Reversed, payment.Settled, payment.Returned:
		moved(amount, p.EndedAt, p.External)
		if p.Out.ReturnedAt != 0 {
			moved(-amount, p.Out.ReturnedAt, p.Out.ReturnedBy)
		}
	default: // It has moved nothing on the bank account.
	}
}

// pair takes two bookings that cancel each other. Between their days the earlier one is in transit. If their amounts
// differ, the rest becomes a difference.
func (s *survey) pair(currency string, of store.ID, first, second booking) {
	secondIsEarlier := second.day != 0 && second.day < first.day
	if first.day == 0 || secondIsEarlier {
		first, second = second, first
	}
	if first.day == 0 {
		return
	}
	if second.day == 0 {
		if second = s.lines.standIn(currency, of, first); second.day != 0 && second.day < first.day {
			first, second = second, first
		}
	}
	awaited := second.day != 0 || s.lines.named[of] || s.lines.awaited[sum{currency, -first.amount}]
	isOverdue := !awaited && s.day > first.day+transitDays
	isTransfer := first.isTransfer || second.isTransfer // What a transfer means for the cover depends on both banks. See underWay.
	switch {
	case first.day > s.day, second.day != 0 && second.day <= s.day:
	case isTransfer && isOverdue:
		s.list(currency, first.entry(Difference, Overdue, of))
	case isTransfer:
		s.list(currency, first.entry(InTransit, OwnTransfer, of))
	case isOverdue:
		s.add(currency, first.entry(Difference, Overdue, of))
	case first.bank:
		s.add(currency, first.entry(InTransit, BankOnly, of))
	default:
		s.add(currency, first.entry(InTransit, BooksOnly, of))
	}
}

// standIn returns the dismissed line that is the missing side of a booking: one that names its payment, or one with
// its amount that is at most transitDays away. People close a line that they have booked under another reference.
func (l *strayLines) standIn(currency string, of store.ID, b booking) booking {
	for _, d := range l.byPayment[of] {
		if !d.used && d.currency == currency && d.amount < 0 != (b.amount < 0) {
			d.used = true
			return d.booking
		}
	}
	for _, d := range l.bySum[sum{currency, -b.amount}] {
		if !d.used && max(d.day-b.day, b.day-d.day) <= transitDays {
			d.used = true
			return d.booking
		}
	}
	return booking{}
}
