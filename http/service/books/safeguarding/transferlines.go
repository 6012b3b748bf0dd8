package safeguarding

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// lineFinder gives the side of a transfer an unused line of its bank account, if it finds one that fits.
type lineFinder func(t *transfer, missing *transferSide) error

// maxChargePercent is how much of a transfer the banks may keep on its way, so that its two lines still belong together.
const maxChargePercent = 10

// day is the day near which a missing line must be dated: that of a known line, or else that of the transaction.
func (t *transfer) day() ledger.Day {
	for _, side := range t.sides {
		if len(side.lines) > 0 {
			return side.lines[0].day
		}
	}
	return t.postedOn
}

// namedLine finds a line that has the side's amount, and names the other bank account.
func (s *transferSearch) namedLine(t *transfer, missing *transferSide) error {
	s.takeNamed(t, missing, func(line *openLine) bool { return line.Amount == missing.amount && areNear(line.day, t.day()) })
	return nil
}

// namedLineAfterCharges is like namedLine, but allows for a credit that is smaller than the debit, or that has come late.
// Either may also be the credit of another transfer whose debit is not imported yet. So it needs the sender's statements up to the
// credit, unless the mistake cannot add to the cover: that is so for two near lines on accounts that both cover customers.
func (s *transferSearch) namedLineAfterCharges(t *transfer, missing *transferSide) error {
	if len(t.sides) != 2 {
		return nil
	}
	other := t.sides[0]
	if other.account == missing.account {
		other = t.sides[1]
	}
	if len(other.lines) == 0 {
		return nil
	}
	s.takeNamed(t, missing, func(line *openLine) bool {
		debit := booking{day: t.day(), amount: other.amount}
		credit := line.booking
		sender := other.account
		if missing.amount < 0 {
			debit, credit = credit, debit
			sender = missing.account
		}
		charge := -debit.amount - credit.amount
		if charge < 0 || charge > -debit.amount/100*maxChargePercent {
			return false
		}
		bothCover := !other.account.ledger.OwnOn(credit.day) && !missing.account.ledger.OwnOn(credit.day)
		isLate := credit.day >= debit.day && sender.isStatedThrough(t.currency, credit.day)
		return isLate || bothCover && areNear(debit.day, credit.day)
	})
	return nil
}

// takeNamed gives a side the first unused line that names another account of the transfer, and fits.
func (s *transferSearch) takeNamed(t *transfer, missing *transferSide, fits func(*openLine) bool) {
	for i := range missing.account.ledger.namingLines {
		line := &missing.account.ledger.namingLines[i]
		id := lineNumber{line.Tenant, line.Number}
		isNamed := func(side transferSide) bool { return side.account.ledger.Tenant == line.counterpart }
		hasDirection := line.Currency == t.currency && line.Amount < 0 == (missing.amount < 0)
		if hasDirection && !s.used[id] && slices.ContainsFunc(t.sides, isNamed) && fits(line) {
			s.used[id] = true
			missing.amount = line.Amount
			missing.lines = []booking{line.booking}
			return
		}
	}
}

// lineOfAmount finds a line that has the side's amount, at a bank that does not name the other bank account.
func (s *transferSearch) lineOfAmount(t *transfer, missing *transferSide) error {
	clue := payment.Clue{Tenant: missing.account.ledger.Tenant, Currency: t.currency, Amount: missing.amount}
	near := book.BankDayOf(t.day())
	return missing.account.books.Part(func(v *store.View) {
		for l := range payment.Lines(v, clue, near.Plus(-payment.TransferDays), near.Plus(payment.TransferDays)) {
			id := lineNumber{l.Tenant, l.Number}
			isPlain := l.Counterpart == "" && !l.Reversal
			if isPlain && l.At <= s.moment && !s.used[id] && t.mayHave(v, missing, &l) {
				s.used[id] = true
				missing.presume(dayOf(l.Day))
				return
			}
		}
	})
}

// mayHave reports whether a line that names no bank account can be taken for a side of the transfer. An unmatched credit
// cannot: it counts as owed, which is right whether it is the transfer's or a customer's.
func (t *transfer) mayHave(r store.Reader, missing *transferSide, l *payment.Line) bool {
	state := l.State(r)
	switch {
	case state.Status == "", state.Payout != "", !countsAtBank(state):
		return false
	case state.Status == payment.LineWaiting:
		return l.Amount < 0
	case state.Transaction == "":
		return true
	case t.postedOn != 0, l.Amount < 0 && !missing.account.isStatedThrough(t.currency, t.day()):
		return false
	}
	f, err := factAt(r, ledger.HeightOf(state.Transaction))
	bank := missing.account.ledger
	return err != nil || !bank.isTransfer(r, &f) && !bank.movesCustomersMoney(r, &f)
}

// countsAtBank reports whether a line has moved the balance for certain, and no other lines stand for it.
func countsAtBank(state payment.LineState) bool {
	return state.Reason != payment.Split && state.Reason != payment.Doubtful
}

// isTransfer reports whether a transaction moves this bank account, and another one in the opposite direction.
func (l *boundLedger) isTransfer(r store.Reader, f *ledger.Fact) bool {
	for _, bound := range l.Accounts {
		if l.Counterpart(r, f.Legs, bound.Currency) != "" {
			return true
		}
	}
	return false
}

func (l *boundLedger) movesCustomersMoney(r store.Reader, f *ledger.Fact) bool {
	return slices.ContainsFunc(f.Legs, func(leg ledger.Leg) bool {
		a, _ := ledger.Get(r, leg.Account)
		return a.Kind == ledger.Liability && l.Safeguards(ledger.NameOf(r, a.ID))
	})
}
