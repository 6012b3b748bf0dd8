package book

import (
	"fmt"
	"slices"

	"coffer/fsm/ledger"
	"coffer/store"
)

// These checks read entries in chain order, which is the only fast way to read an archive.

// checkDetails checks that each transaction in a ledger's journal has details whose postings add up to
// the legs of its entry.
func checkDetails(v *store.View) error {
	var booked, listed, marked, reversing uint64
	for height := range heightsOf(v, Platform, 0) {
		number, _ := detailsNumber(v, height)
		hasDetails := number == booked && number < allDetails.Length(v)
		if !hasDetails || height > ledger.Size(v) {
			return fmt.Errorf("entry %d is transaction %d, and has no details of that number", height-1, booked)
		}
		f := ledger.FactAt(v, height-1)
		if d := allDetails.At(v, booked); !d.matches(&f) || !isTransactionOf(v, ledgerOf(v, &f), height) {
			return fmt.Errorf("the details of transaction %d do not say what entry %d says", booked, height-1)
		}
		booked++
		if f.PrivateText(reversesMember) != "" {
			original, _ := ledger.Find(v, f.PrivateText(reversesMember))
			if r, _ := reversals.Get(v, store.Uint64(original.Height)); r.By != height {
				return fmt.Errorf("entry %d is a reversal, and its original does not know", height-1)
			}
			reversing++
		}
	}
	for _, l := range ledgers.Scan(v, store.All{}, nil) {
		for range ledger.Journal(v, l.Name, ledger.Position{}, ledger.LastDay) {
			listed++
		}
		for range heightsOf(v, l.Name, 0) {
			marked++
		}
	}
	for range reversals.Scan(v, store.All{}, nil) {
		reversing--
	}
	length := allDetails.Length(v)
	countsAgree := length == booked && listed == booked && marked == booked
	if !countsAgree || reversing != 0 {
		return fmt.Errorf("%d transactions have %d details, ledgers list %d by date and %d by booking, or a reversal has no entry", booked, length, listed, marked)
	}
	return nil
}

func checkStoppedAccounts(v *store.View) error {
	for _, l := range ledgers.Scan(v, store.All{}, nil) {
		for _, a := range ledger.Accounts(v, l.Name, "", nil) {
			if stopped := a.Flags&ledger.Stopped != 0; stopped != hasStoppedParty(v, a.ID) {
				return fmt.Errorf("account %s is stopped: %t, and its parties say otherwise", a.ID, stopped)
			}
		}
	}
	return nil
}

func ledgerOf(r store.Reader, f *ledger.Fact) string {
	if len(f.Legs) == 0 {
		return ""
	}
	a, _ := ledger.Get(r, f.Legs[0].Account)
	return a.Tenant
}

func (d *details) matches(f *ledger.Fact) bool {
	left := slices.Clone(f.Legs)
	for _, s := range d.Splits {
		if max(s.Debit, s.Credit) >= uint64(len(left)) {
			return false
		}
		left[s.Debit].Net += s.Amount
		left[s.Credit].Net -= s.Amount
	}
	isSinglePosting := len(d.Splits) == 0 && len(left) == 2
	balanced := isSinglePosting || !slices.ContainsFunc(left, func(l ledger.Leg) bool { return l.Net != 0 })
	return balanced && len(d.Balances) == len(f.Legs)
}

func checkReferences(v *store.View) error {
	unmatched := 0
	for _, u := range references.Scan(v, store.All{}, nil) {
		if u.Hold == "" {
			unmatched++
		} else if h, _ := ledger.HoldOf(v, u.Hold); h.Tenant != u.Ledger || h.Reference != u.Reference.Text {
			return fmt.Errorf("a reference of %s leads to hold %s, which has another", u.Ledger, u.Hold)
		}
	}
	for height := range heightsOf(v, Platform, 0) {
		f := ledger.FactAt(v, min(height, ledger.Size(v))-1)
		text := f.PrivateText(referenceMember)
		if text == "" {
			continue
		}
		if found, _ := ByReference(v, ledgerOf(v, &f), text); found != height {
			return fmt.Errorf("the reference of entry %d does not lead to it", height-1)
		}
		unmatched--
	}
	if unmatched != 0 {
		return fmt.Errorf("%d references lead to entries that do not have them", unmatched)
	}
	return nil
}
