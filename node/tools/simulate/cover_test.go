package simulate

import (
	"bytes"
	"encoding/json"
	"slices"
	"time"

	"coffer/http/service/bank/banklink/double"
)

// safeguarded is what the safeguarding report says of one API in one currency.
type safeguarded struct {
	API, Currency           string
	Bank                    *int64
	Owed                    int64
	Shortfall, ShortfallNow int64
	BankAccounts            []safeguardedAccount
}

type safeguardedAccount struct {
	Name string
	Bank *int64
}

// safeguardingOn returns the API's item in the report of a day, and the whole report for whoever reads a failure.
func (t *tenant) safeguardingOn(day time.Time) (item safeguarded, report string) {
	var text bytes.Buffer
	t.must(t.first.Safeguarding(t.ctx, day.Format(time.DateOnly), "json", &text))
	var read struct{ Items []safeguarded }
	t.must(json.Unmarshal(text.Bytes(), &read))
	item, _, _ = fromNewest(those(read.Items, func(i safeguarded) bool { return i.API == t.name && i.Currency == t.bank.Currency }), 0)
	return item, text.String()
}

func (t *tenant) coveringSides() []*bankSide {
	return those(t.sides, func(side *bankSide) bool { return !side.holdsOwnMoney })
}

// cover returns the sum of the balances of the accounts for customers, with what is on its way to such an account.
func (t *tenant) cover() (sum int64) {
	for _, side := range t.coveringSides() {
		sum += side.bank.Balance
	}
	for _, moved := range t.ownTransfers {
		if !moved.hasArrived && !moved.to.holdsOwnMoney {
			sum += moved.amount
		}
	}
	return sum
}

// judgeSafeguarding reads the report of the latest day that the bank at hand has stated. It wants no shortfall while the banks
// hold more than customers have ever paid in, and no higher sum of balances than the covering banks had on that day.
func (t *tenant) judgeSafeguarding() {
	if t.statedOn.IsZero() {
		return
	}
	item, report := t.safeguardingOn(t.statedOn)
	var paidIn int64
	for _, c := range t.credits {
		paidIn += c.amount
	}
	isShort := item.Shortfall > 0 || item.ShortfallNow > 0
	if isShort && t.cover()-t.unexplainedTransfers() > paidIn {
		t.fail(coverIsTrue, "safeguarding has a shortfall, although the banks hold %d for customers: %s", t.cover(), report)
	}
	var held int64
	coveredThen := func(side *bankSide) bool {
		return !side.holdsOwnMoney || t.statedOn.Format(time.DateOnly) < side.markedOwnOn.Format(time.DateOnly)
	}
	for _, side := range those(t.sides, coveredThen) {
		mayMislead := (side.isRetired || len(side.mistakes) > 0 || !side.misstatedOn.IsZero()) && !side.hasAllFiles()
		if mayMislead { // The books may have a wrong statement, or take the last one of a retired account as final.
			return
		}
		last, _, _ := fromNewest(those(side.statements, func(c closedDay) bool { return !c.day.After(t.statedOn) }), 0)
		held += last.balance
	}
	if item.Bank != nil && *item.Bank > held {
		t.fail(coverIsTrue, "safeguarding has more than the %d that the banks held for customers: %s", held, report)
	}
}

// unexplainedTransfers is the sum of the transfers that only a person can recognize, and of which a line waits for one. To the node,
// such a debit is money that has left the firm, and such a credit is a stranger's.
func (t *tenant) unexplainedTransfers() (sum int64) {
	waiting := map[*ownTransfer]bool{}
	t.atEachBank(func() {
		for _, l := range t.bankAPI().waitingLines() {
			waiting[t.purposes[t.movementOf(l).Number].transfer] = true
		}
	})
	for _, moved := range those(t.ownTransfers, func(moved *ownTransfer) bool { return waiting[moved] && !moved.isDescribed() }) {
		sum += moved.amount
	}
	return sum
}

// prize is more than all banks hold.
const prize = 10 * openingCapital

// measureCover lets the program owe a prize for a moment. The shortfall then shows how much cover safeguarding counts on.
func (s *shop) measureCover(step) {
	const winner = "customers:winner"
	s.program.post("/accounts", object{"name": winner, "type": "liability", "currency": s.currency()}, nil)
	s.program.post("/transactions", object{"postings": posting("budget", winner, prize)}, nil)
	item, report := s.safeguardingOn(s.today)
	s.program.post("/transactions", object{"postings": posting(winner, "budget", prize)}, nil)
	s.meetings.count("measurements of the cover")
	counted := item.Owed - item.ShortfallNow
	most := s.cover() + s.overdrafts() + s.unknownLosses()
	if item.Owed < prize || counted > most {
		s.fail(coverIsTrue, "safeguarding counts on %d, and the banks' files allow for %d: %s", counted, most, report)
	}
}

// overdrafts is the most by which the covering accounts may be overdrawn, as far as the books can tell. An overdrawn account holds
// nothing, and its debt takes nothing from the money at another bank.
func (t *tenant) overdrafts() (sum int64) {
	for _, side := range t.coveringSides() {
		lowest := side.bank.Balance
		for _, m := range side.unimported() {
			lowest -= max(m.Amount, 0)
		}
		sum += max(-lowest, 0)
	}
	return sum
}

// unknownLosses is how much more the covering banks may seem to hold, because the books lack some of their files. A transfer
// between two of them is no loss, unless the books have seen neither line, and have its credit in a later closing balance.
func (t *tenant) unknownLosses() (sum int64) {
	for _, side := range t.coveringSides() {
		for _, m := range side.unimported() {
			moved := side.purposes[m.Number].transfer
			if m.Amount < 0 && (moved == nil || moved.to.holdsOwnMoney || moved.to.hides(moved)) {
				sum -= m.Amount
			}
		}
		for _, m := range those(side.mistakes, func(m double.Movement) bool { return m.Statement >= side.oldestUnimported() }) {
			sum += m.Amount
		}
	}
	return sum
}

// hides reports whether the books lack the statement with a transfer's line, and have a later one.
func (b *bankSide) hides(moved *ownTransfer) bool {
	for _, m := range those(b.unimported(), func(m double.Movement) bool { return b.purposes[m.Number].transfer == moved }) {
		isSince := func(f double.File) bool {
			return f.Closing != nil && f.Closing.Issue > 0 && f.Closing.Statement >= m.Statement
		}
		return len(those(b.bank.Outbox, isSince)) < b.bank.Statement-m.Statement
	}
	return false
}

// oldestUnimported returns the number of the first statement that the books lack.
func (b *bankSide) oldestUnimported() int {
	oldest := b.bank.Statement
	for _, f := range those(b.bank.Outbox, func(f double.File) bool { return f.Closing != nil }) {
		oldest = min(oldest, f.Closing.Statement)
	}
	return oldest
}

// unimported returns the movements from that statement on.
func (b *bankSide) unimported() []double.Movement {
	oldest := b.oldestUnimported()
	return those(slices.Concat(b.past, b.bank.Bookings), func(m double.Movement) bool { return m.Statement >= oldest })
}
