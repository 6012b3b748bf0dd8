package ledger

import (
	"fmt"

	"coffer/store"
)

// linesAddUp reads every line of every account through the index, and holds it against the chain:
// its value date, the sums of its stretch and day, and its mark in the tenant's journal.
func linesAddUp(v *store.View) error {
	_, erased := newestErased(v)
	indexed := Indexed(v)
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		if !indexed && a.Code != Own {
			continue
		}
		var all daySum
		for d := range a.daysFrom(v, 0) {
			if err := a.checkDay(v, d); err != nil {
				return fmt.Errorf("account %s on %s: %w", a.ID, d.Day, err)
			}
			all.Debits, all.Credits = all.Debits+d.Debits, all.Credits+d.Credits
		}
		if all.Debits > a.Debits || all.Credits > a.Credits || !erased && (all.Debits != a.Debits || all.Credits != a.Credits) {
			return fmt.Errorf("account %s has debits %d and credits %d, its days %d and %d", a.ID, a.Debits, a.Credits, all.Debits, all.Credits)
		}
	}
	return nil
}

func (a *Account) checkDay(v *store.View, d daySum) error {
	sum, last := daySum{Day: d.Day, Stretches: d.Stretches}, uint64(0)
	for number := range d.Stretches {
		p := a.stretchOf(v, d, number)
		s := &p.Stretch
		if s.Day != d.Day || s.First <= last || s.Last < s.First || s.Last > Size(v) || p.Before != sum.Credits-sum.Debits {
			return fmt.Errorf("stretch %d is missing or out of place", number)
		}
		if err := a.checkStretch(v, s); err != nil {
			return fmt.Errorf("stretch %d: %w", number, err)
		}
		sum.Debits, sum.Credits, last = sum.Debits+s.Debits, sum.Credits+s.Credits, s.Last
	}
	if sum != d {
		return fmt.Errorf("its sums are %+v, those of its stretches %+v", d, sum)
	}
	return nil
}

func (a *Account) checkStretch(v *store.View, s *Stretch) error {
	var debits, credits Amount
	for _, line := range s.lines(v, a.ID) {
		if page := journalPageOf(v, a.Tenant, line.Position); line.Fact.Day(v) != s.Day || !page.has(line.Height) {
			return fmt.Errorf("entry %d has another date, or is not in the journal", line.Height-1)
		}
		debits, credits = debits+max(-line.Net, 0), credits+max(line.Net, 0)
	}
	if debits != s.Debits || credits != s.Credits {
		return fmt.Errorf("it has debits %d and credits %d, its entries %d and %d", s.Debits, s.Credits, debits, credits)
	}
	return nil
}
