package safeguarding

import (
	"cmp"
	"maps"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// transferSearch finds the transfers of a ledger that may be under way on some day, each with its lines at both banks.
type transferSearch struct {
	*ledgerBanks
	moment store.Time
	found  []transfer
	used   map[lineNumber]bool
}

type lineNumber struct {
	tenant string
	number uint64
}

// findTransfers needs the lines of all bank accounts to be loaded. It completes the posted transfers first, and makes
// transfers of the remaining lines that name another bank account. Better evidence comes before weaker evidence.
func (b *ledgerBanks) findTransfers(moment store.Time) ([]transfer, error) {
	s := &transferSearch{ledgerBanks: b, moment: moment, used: map[lineNumber]bool{}}
	if err := s.addPosted(); err != nil {
		return nil, err
	}
	for _, find := range [...]lineFinder{s.namedLine, s.lineOfAmount, s.namedLineAfterCharges} {
		if err := s.completeWith(find); err != nil {
			return nil, err
		}
	}
	for a, line := range s.unusedLines {
		s.found = append(s.found, s.withOneLine(a, line))
	}
	return s.found, inParts(b, s.found, s.noteReturn)
}

// inParts visits items in as many views as their number needs.
func inParts[T any](b *ledgerBanks, items []T, visit func(*store.View, *T)) error {
	for part := range slices.Chunk(items, partRows) {
		err := b.accounts[0].books.Part(func(v *store.View) {
			for i := range part {
				visit(v, &part[i])
			}
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// addPosted leaves out a transfer if both banks have booked it on the day of its transaction, unless they name each other.
func (s *transferSearch) addPosted() error {
	heights := map[uint64]bool{}
	for _, a := range s.accounts {
		maps.Copy(heights, a.ledger.mayBeTransfers)
	}
	return inParts(s.ledgerBanks, slices.Sorted(maps.Keys(heights)), func(v *store.View, height *uint64) {
		s.addTransaction(v, *height)
	})
}

// addTransaction adds a transfer for each currency in which a transaction moves bank accounts, if it is a transfer at all.
func (s *transferSearch) addTransaction(r store.Reader, height uint64) {
	lines := slices.DeleteFunc(book.LinesOfEntry(r, height), func(l book.ListedLine) bool { return l.At > s.moment })
	f, err := factAt(r, height)
	byCurrency := map[string]*transfer{}
	var hasSender, hasReceiver bool
	for _, a := range s.accounts {
		for _, bound := range a.ledger.Accounts {
			side, postedOn := statedSide(a, bound.Currency, lines)
			if err == nil { // Without the archive, the lines are all that is known.
				side.amount = a.ledger.Movement(f.Legs, bound.Currency)
				postedOn = f.Day(r)
			}
			if side.amount == 0 {
				continue
			}
			hasSender = hasSender || side.amount < 0
			hasReceiver = hasReceiver || side.amount > 0
			byCurrency[bound.Currency] = cmp.Or(byCurrency[bound.Currency], &transfer{currency: bound.Currency, postedOn: postedOn})
			byCurrency[bound.Currency].addPostedSide(side, height)
		}
	}
	isOfOneAccount := err == nil && !slices.ContainsFunc(s.accounts, func(a *account) bool { return a.ledger.isTransfer(r, &f) })
	if !hasSender || !hasReceiver || isOfOneAccount {
		return
	}
	for _, line := range lines {
		s.used[lineNumber{line.Tenant, line.Number}] = true
	}
	for _, a := range s.accounts {
		a.ledger.transfers[height] = true
	}
	for _, currency := range slices.Sorted(maps.Keys(byCurrency)) {
		byCurrency[currency].heedCounterparts(r, lines)
		s.found = append(s.found, *byCurrency[currency])
	}
}

// heedCounterparts believes the bank if it says that a matched line is with another bank account than the books do.
func (t *transfer) heedCounterparts(r store.Reader, lines []book.ListedLine) {
	sideAt := func(tenant string) int {
		return slices.IndexFunc(t.sides, func(side transferSide) bool { return side.account.ledger.Tenant == tenant })
	}
	for _, line := range lines {
		named := line.Stated(r).Counterpart
		if line.Currency == t.currency && named != "" && sideAt(named) < 0 {
			t.sides[sideAt(line.Tenant)].isPresumed = true
		}
	}
}

// factAt returns an error if the transaction is in an archive that cannot be read.
func factAt(r store.Reader, height uint64) (f ledger.Fact, err error) {
	defer store.CatchArchiveError(&err)
	return ledger.FactAt(r, height-1), nil
}

// statedSide returns what the lines of a transaction say about one bank account and currency, and the transaction's day.
func statedSide(a *account, currency string, lines []book.ListedLine) (side transferSide, postedOn ledger.Day) {
	side.account = a
	for _, line := range lines {
		if line.Tenant == a.ledger.Tenant && line.Currency == currency {
			side.amount += line.Amount
			side.lines = append(side.lines, booking{bank: true, day: dayOf(line.Day), amount: line.Amount})
			postedOn = line.PostedOn
		}
	}
	return side, postedOn
}

// addPostedSide adds a side of the transaction at a height. If that side has no line and waits for none, then it is part of
// the account's opening balance.
func (t *transfer) addPostedSide(side transferSide, height uint64) {
	l := side.account.ledger
	if at, waits := l.linelessTransfers[transactionIn{t.currency, height}]; waits {
		t.reversedOn = max(t.reversedOn, l.lineless[at].reversedOn)
	} else if len(side.lines) == 0 {
		side.presume(t.postedOn)
	}
	t.sides = append(t.sides, side)
}

// unusedLines iterates over the lines that name another bank account, and that belong to no transfer and no payout.
func (s *transferSearch) unusedLines(yield func(*account, *openLine) bool) {
	for _, a := range s.accounts {
		for i := range a.ledger.namingLines {
			line := &a.ledger.namingLines[i]
			isFree := !s.used[lineNumber{line.Tenant, line.Number}] && line.State.Payout == ""
			if isFree && s.accountOf(line.counterpart) != nil && !yield(a, line) {
				return
			}
		}
	}
}

// unposted returns the transfer that a line states. Its second side is the one at the other bank.
func (s *transferSearch) unposted(a *account, line *openLine) transfer {
	return transfer{currency: line.Currency, sides: []transferSide{
		{account: a, amount: line.Amount, lines: []booking{line.booking}},
		{account: s.accountOf(line.counterpart), amount: -line.Amount},
	}}
}

// completeWith looks for the missing lines of the transfers, and for the other sides of the unused lines.
func (s *transferSearch) completeWith(find lineFinder) error {
	for i := range s.found {
		t := &s.found[i]
		for at := range t.sides {
			if len(t.sides[at].lines) > 0 || t.reversedOn != 0 {
				continue
			}
			if err := find(t, &t.sides[at]); err != nil {
				return err
			}
		}
	}
	for a, line := range s.unusedLines {
		t := s.unposted(a, line)
		if err := find(&t, &t.sides[1]); err != nil {
			return err
		}
		if len(t.sides[1].lines) > 0 {
			s.used[lineNumber{line.Tenant, line.Number}] = true
			s.found = append(s.found, t)
		}
	}
	return nil
}

// withOneLine returns the transfer of a line whose other side was not found. The other bank's balance may have that side
// nevertheless: in its opening balance, or in a line that staff have booked together with something else.
func (s *transferSearch) withOneLine(a *account, line *openLine) transfer {
	t := s.unposted(a, line)
	missing := &t.sides[1]
	other := missing.account
	isBeforeStatements := line.day < other.ledger.first[t.currency]
	isResolved := line.State.Status != payment.LineWaiting
	switch {
	case missing.amount > 0 && isBeforeStatements && other.openingBalance(t.currency) >= missing.amount:
		missing.presume(line.day)
	case missing.amount < 0 && (isBeforeStatements || isResolved && other.isStatedThrough(t.currency, line.day)):
		missing.presume(line.day)
	default:
		other.ledger.markPostedOtherwise(t.currency, missing.amount, line.day)
	}
	return t
}

// markPostedOtherwise counts a transaction without a line as one side of a transfer, if it has that side's amount and is
// dated near it. So a transfer that goes through a clearing account is not also taken for a confirmed deposit.
func (l *boundLedger) markPostedOtherwise(currency string, amount ledger.Amount, day ledger.Day) {
	for i := range l.lineless {
		t := &l.lineless[i]
		isFree := !t.isTransfer && t.payout == "" && t.reversedOn == 0
		if isFree && t.currency == currency && t.amount == -amount && areNear(t.day, day) {
			t.isTransfer = true
			return
		}
	}
}

// noteReturn finds the line by which the sender's bank has given back a transfer that did not arrive.
func (s *transferSearch) noteReturn(v *store.View, t *transfer) {
	if !slices.ContainsFunc(t.sides, func(side transferSide) bool { return len(side.lines) == 0 }) {
		return
	}
	for i := range t.sides {
		side := &t.sides[i]
		if side.amount > 0 || len(side.lines) == 0 {
			continue
		}
		clue := payment.Clue{Tenant: side.account.ledger.Tenant, Currency: t.currency, Amount: -side.amount}
		debited := book.BankDayOf(side.lines[0].day)
		for l := range payment.Lines(v, clue, debited, debited.Plus(payment.TransferDays)) {
			if l.Reversal && l.At <= s.moment && l.State(v).Payout == "" {
				side.returnedOn = dayOf(l.Day)
				break
			}
		}
	}
}

func areNear(a, b ledger.Day) bool { return max(a-b, b-a) <= payment.TransferDays }
