package safeguarding

import "coffer/store"

// sharesOf finds the bank's side of a ledger's payouts that files of outcomes have ended, among the dismissed lines. It
// has a booking for each transaction, which is zero where it has found none. Dismissed has the lines by the payouts that they name.
func (s *survey) sharesOf(all []lineless, dismissed map[store.ID][]*dismissal) []booking {
	shares := make([]booking, len(all))
	for i := range all {
		if all[i].payout != "" {
			shares[i] = s.shareOfNamed(&all[i], dismissed[all[i].payout])
		}
	}
	s.shareSums(all, shares, func(t *lineless) uint64 { return t.batch })
	s.shareSums(all, shares, func(t *lineless) uint64 { return uint64(t.settledAt) })
	return shares
}

// shareOfNamed takes a payout's amount out of a line that names it. What the bank has charged stays a dismissed
// line, for which another transaction may stand.
func (s *survey) shareOfNamed(t *lineless, naming []*dismissal) booking {
	for _, d := range naming {
		isOpposite := d.amount < 0 != (t.amount < 0)
		isMereCharge := max(d.amount, -d.amount) <= max(t.amount, -t.amount)/2
		if d.used || d.currency != t.currency || !isOpposite || isMereCharge {
			continue
		}
		d.used = true
		charge := dismissal{booking: d.booking, currency: d.currency}
		charge.amount = s.sum(d.amount, t.amount)
		if charge.amount != 0 {
			s.lines.addDismissal(&charge)
		}
		return d.shareOf(t.booking)
	}
	return booking{}
}

// shareSums gives each group of the payouts that have no share yet the line with their sum, if there is one.
func (s *survey) shareSums(all []lineless, shares []booking, groupOf func(*lineless) uint64) {
	var groups batchedPayouts
	places := map[store.ID]int{}
	for i := range all {
		t := &all[i]
		if groupOf(t) != 0 && shares[i].day == 0 {
			groups.add(batchID{currency: t.currency, number: groupOf(t)}, batchedPayout{id: t.payout, requested: t.requested, posting: t.booking})
			places[t.payout] = i
		}
	}
	for _, group := range groups.order {
		debit := s.debitOf(group.currency, groups.of[group])
		if debit.day == 0 {
			continue
		}
		for _, p := range groups.of[group] {
			shares[places[p.id]] = debit.shareOf(p.posting)
		}
	}
}
