package safeguarding

import (
	"cmp"
	"maps"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// readLedger gathers the figures of a ledger of the ledger API. Its bound accounts say what the books have at the
// bank, and each line names its own transaction.
func (s *survey) readLedger() error {
	l := s.account.ledger
	if err := cmp.Or(l.load(s), s.account.books.Part(s.addBoundAccounts)); err != nil {
		return err
	}
	s.lines = newStrayLines()
	unposted := map[store.ID][]openLine{}
	dismissed := map[store.ID][]*dismissal{}
	for _, line := range l.lines {
		s.of(line.Currency).atBank = true
		switch {
		case line.State.Status == payment.LineWaiting:
			s.addWaiting(&line)
		case line.State.Transaction != "":
			line.isTransfer = l.transfers[ledger.HeightOf(line.State.Transaction)]
			s.pair(line.Currency, line.State.Payout, line.booking, booking{day: line.PostedOn, amount: -line.Amount, reference: line.reference})
		case line.State.Status == payment.LineBooked, line.State.Reason == payment.ReturnedToPayer:
			unposted[line.State.Payout] = append(unposted[line.State.Payout], line)
		case line.State.Reason != payment.Split && line.State.Reason != payment.Doubtful:
			d := &dismissal{booking: line.booking, currency: line.Currency}
			s.lines.addDismissal(d)
			dismissed[line.State.Payout] = append(dismissed[line.State.Payout], d)
		}
	}
	for _, payout := range slices.Sorted(maps.Keys(unposted)) {
		s.addUnposted(unposted[payout])
	}
	shares := s.sharesOf(l.lineless, dismissed)
	for i := range l.lineless {
		s.addLineless(&l.lineless[i], shares[i])
	}
	return nil
}

func (s *survey) addBoundAccounts(v *store.View) {
	for _, bound := range s.account.ledger.Accounts {
		a, _ := ledger.Get(v, bound.ID)
		sums := a.Sums(v, 0, s.day, s.account.ledger.height)
		f := s.of(bound.Currency)
		f.assets = sums.Debits - sums.Credits - sums.Opening
		f.atBank = true
	}
}

func (s *survey) addWaiting(line *openLine) {
	s.lines.awaited[sum{line.Currency, line.Amount}] = true
	if line.counterpart != "" {
		s.lines.awaitedTransfers[sum{line.Currency, line.Amount}] = true
	}
	if line.day > s.day {
		return
	}
	if line.State.Reason == payment.OwnTransfer && s.day <= line.day+payment.TransferDays { // Later it needs a person.
		s.list(line.Currency, line.entry(InTransit, OwnTransfer, ""))
		return
	}
	s.wait(&payment.Unmatched{Currency: line.Currency, Reason: line.State.Reason, Payment: line.State.Payout}, line.booking)
	if line.isUnclaimed {
		f := s.of(line.Currency)
		f.unclaimed = s.sum(f.unclaimed, line.Amount)
	}
}

// addUnposted takes the lines of one payout that the books never see: a return that came before its debit, or a
// credit that goes back to its payer. They cancel each other in the end, and until then cover nobody's money.
func (s *survey) addUnposted(lines []openLine) {
	rest := lines[0]
	rest.amount = 0
	for _, line := range lines {
		if line.day <= s.day {
			rest.amount = s.sum(rest.amount, line.Amount)
		}
	}
	s.add(rest.Currency, rest.entry(InTransit, BankOnly, rest.State.Payout))
	f := s.of(rest.Currency)
	f.unclaimed = s.sum(f.unclaimed, max(rest.amount, 0))
}

// addLineless keeps a transaction in transit until it is reversed, unless a dismissed line or a share of one stands for it.
func (s *survey) addLineless(t *lineless, share booking) {
	other := cmp.Or(share, booking{day: t.reversedOn, amount: -t.amount})
	if other.day == 0 {
		other = s.lines.standIn(t.currency, "", t.booking)
	}
	if other.day == 0 {
		other.day = ledger.LastDay
	}
	s.pair(t.currency, t.payout, t.booking, other)
	line := sum{t.currency, -t.amount}
	isUnclaimed := s.lines.awaited[line] && !s.lines.awaitedTransfers[line]
	if isUnclaimed && !t.isTransfer && t.amount < 0 && t.day <= s.day && s.day < other.day {
		f := s.of(t.currency)
		f.unclaimed = max(s.sum(f.unclaimed, t.amount), 0) // The books owe that credit already.
	}
}

// splitLedgerBooks divides what the bound accounts hold into what is owed and the rest. It reads every account.
func (s *survey) splitLedgerBooks() error {
	positions, err := s.account.books.PositionsOf(s.day, s.account.ledger.Safeguards)
	for _, p := range positions {
		if _, bound := s.account.ledger.In(p.Currency); bound {
			s.of(p.Currency).owed = p.Owed
		}
	}
	for _, f := range s.currencies {
		f.own = s.sum(f.assets, -f.owed)
	}
	return err
}
