package safeguarding

import (
	"cmp"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// surveys are those of one bank account, by day. Each is made when it is first needed.
type surveys struct {
	*Comparison
	account *account
	byDay   map[ledger.Day]*survey
}

func (c *Comparison) surveysOf(a *account) surveys {
	return surveys{Comparison: c, account: a, byDay: map[ledger.Day]*survey{}}
}

// on returns the survey of a day. It has read no customer's account.
func (all surveys) on(day ledger.Day) (*survey, error) {
	if known := all.byDay[day]; known != nil {
		return known, nil
	}
	s, err := all.survey(all.account, day)
	all.byDay[day] = s
	return s, err
}

// withCarried returns the survey of a day with the balances that are carried over to it.
func (all surveys) withCarried(day ledger.Day) (*survey, error) {
	s, err := all.on(day)
	if err != nil {
		return nil, err
	}
	return s, s.carryBalances()
}

// withPositions returns the survey of a day with what is owed and what is our own. It reads every account.
func (all surveys) withPositions(day ledger.Day) (*survey, error) {
	s, err := all.on(day)
	if err != nil {
		return nil, err
	}
	if all.account.ledger != nil {
		return s, s.splitLedgerBooks()
	}
	if s.hasPositions {
		return s, nil
	}
	positions, err := all.account.books.Positions(day)
	for _, p := range positions {
		f := s.of(p.Currency)
		f.owed, f.own, f.exchanged = p.Owed, p.Own, p.Exchanged
		if all.account.name() == identity.MyPayVerse { // Its books mirror addresses, so a balance below zero is no debt but a rounding.
			f.owed = s.sum(f.owed, min(f.own, 0))
		}
	}
	s.hasPositions = err == nil
	return s, err
}

// now returns the survey of the present with its positions. It is of a day that lies ahead, because a bank
// dates the lines of a weekend with its next business day.
func (all surveys) now() (*survey, error) {
	day := all.calendar.DayAt(all.moment)
	for _, last := range all.account.lastDays() {
		day = max(day, last)
	}
	return all.withPositions(day + payment.NearDays)
}

// present returns what the bank lacks now, by currency. It leaves out the currencies of which the bank has said nothing.
func (all surveys) present() (map[string]ledger.Amount, error) {
	balances, err := all.presentBalances()
	if balances == nil {
		return nil, err
	}
	return shortfallsOf(balances), err
}

// presentBalances is nil if nothing was ever imported. If a sum is too large, it returns the balances with that error.
func (all surveys) presentBalances() (map[string]*balance, error) {
	if !all.account.imported {
		return nil, nil
	}
	s, err := all.now()
	if err != nil {
		return nil, err
	}
	balances, err := all.balances(s)
	if err != nil {
		return nil, err
	}
	return balances, s.err
}

func shortfallsOf(balances map[string]*balance) map[string]ledger.Amount {
	short := map[string]ledger.Amount{}
	for currency, b := range balances {
		if b.isAtBank {
			short[currency] = b.shortfall()
		}
	}
	return short
}

// held returns what the bank holds at the end of a survey's day. Unless the statements give that balance, it is the closing
// balance of the stated day, and what has moved since. The stated day is zero if there is no statement, and then all
// movements count.
func (all surveys) held(s *survey, currency string, stated ledger.Day) (ledger.Amount, error) {
	if balance, known := s.bankBalance(currency); known {
		return balance, nil
	}
	balance := all.account.stated[closing{currency, stated}].Closing.Amount
	f := s.of(currency)
	held := s.sum(balance, f.explained)
	for day, amount := range f.assumed {
		if day > stated {
			held = s.sum(held, amount)
		}
	}
	if stated == 0 {
		return held, nil
	}
	then, err := all.on(stated)
	if err != nil {
		return 0, err
	}
	s.err = cmp.Or(s.err, then.err)
	return s.sum(held, -then.of(currency).explained), nil
}

// explain works out for each currency the balance that the books and the lines lead to. It ends a survey.
func (s *survey) explain() error {
	for _, d := range s.lines.dismissed {
		if d.used && d.day <= s.day {
			f := s.of(d.currency)
			f.explained = s.sum(f.explained, d.excess)
		}
	}
	for _, f := range s.currencies {
		inBooks := s.sum(f.assets, -f.elsewhere, -f.unlocated, f.ownAtStripe, -f.atStripe, f.paid, -f.refunded)
		f.explained = s.sum(f.explained, inBooks, f.sums[Unmatched], f.sums[InTransit], f.sums[Difference])
	}
	return s.account.books.Part(s.countPaidOut)
}

// countPaidOut adds up the payouts that the bank had paid by the day, while the books still owed them.
func (s *survey) countPaidOut(v *store.View) {
	for _, f := range s.currencies {
		for _, e := range f.earlyDebits {
			for _, api := range s.account.apis {
				p, found := payment.Get(v, api, e.Payment)
				if found && p.Direction == payment.Out {
					f.paidOut = s.sum(f.paidOut, -e.Amount)
				}
			}
		}
	}
}

// noteForShortfall keeps those entries that say less about the bank's balance, or about what is owed, than their
// amount suggests.
func (s *survey) noteForShortfall(currency string, e Entry) {
	f := s.of(currency)
	switch e.Kind {
	case BankOnly:
		if e.Amount < 0 && e.Payment != "" {
			f.earlyDebits = append(f.earlyDebits, e)
		}
	case BooksOnly, Overdue:
		// People have confirmed it. Until a statement closes its day, the bank counts as having booked it too,
		// unless its line waits and so counts already.
		debitNamesPayment := e.Payment != "" && s.lines.named[e.Payment]
		lineHasAmount := s.lines.awaited[sum{currency, -e.Amount}]
		lineWaits := debitNamesPayment || lineHasAmount
		if !lineWaits {
			day, _ := ledger.ParseDay(e.Date) // An entry's date is that of a Day.
			s.assume(currency, day, -e.Amount)
		}
		if e.Kind == Overdue {
			f.overdue = s.sum(f.overdue, -e.Amount)
		} else if !lineWaits {
			f.confirmed = s.sum(f.confirmed, -e.Amount)
		}
	default:
	}
}

// noteUnclaimed counts a waiting credit as owed, because its payer's money must not cover what a customer lacks.
// It leaves out a credit that may be a repeat, that the bank has recalled, that people have credited already, or
// that undoes a debit of no payment.
func (s *survey) noteUnclaimed(r store.Reader, u *payment.Unmatched, l *payment.Line) {
	p, _ := payment.Get(r, u.Tenant, u.Payment)
	credited := p.Status == payment.Credited && p.Amount == u.Amount
	undoesDebit := l.Reversal && u.Payment == ""
	if u.Debit || credited || undoesDebit || u.Reason == payment.Doubtful || u.Reason == payment.Recalled {
		return
	}
	f := s.of(u.Currency)
	f.unclaimed = s.sum(f.unclaimed, u.Amount)
}

// assume counts an amount as booked by the bank on a day, for as long as no statement closes that day.
func (s *survey) assume(currency string, day ledger.Day, amount ledger.Amount) {
	f := s.of(currency)
	f.assumed[day] = s.sum(f.assumed[day], amount)
}

// assumeDebit counts the debit of a payout whose return has come first. What comes back has left before, so the
// return alone covers no shortfall.
func (s *survey) assumeDebit(p *payment.Payment, back booking) {
	debitIsKnown := p.External != "" || s.lines.named[p.ID]
	if p.Out.Bounced && !debitIsKnown && back.day != 0 && back.day <= s.day {
		s.assume(p.Currency, back.day, -back.amount)
	}
}

// excessOf is what the bank has debited beyond the payout that a line names, as an amount below zero. It is above
// zero if the bank has debited less.
func excessOf(r store.Reader, u *payment.Unmatched) ledger.Amount {
	p, found := payment.Get(r, u.Tenant, u.Payment)
	if !found || !u.Debit || p.Direction != payment.Out || p.Currency != u.Currency {
		return 0
	}
	return p.Amount - u.Amount
}
