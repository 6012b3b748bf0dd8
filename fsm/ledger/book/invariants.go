package book

import (
	"fmt"
	"hash/maphash"
	"maps"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/ledgerchain/rules"
	"coffer/store"
)

// detailsFollower checks that each transaction between named accounts has matching details, and is marked in the pages of
// its ledger and of Platform. For a reversal it also checks the row in the table reversals.
type detailsFollower struct {
	*ledger.Replay
	number    uint64 // the journal position of the next transaction's details
	booked    int
	reversing int
	pages     map[string]page // by ledger: the page of its latest transaction
}

func followDetails(p *ledger.Replay) ledger.Follower {
	f := &detailsFollower{Replay: p, pages: map[string]page{}}
	if p.From > 0 {
		f.number = firstDetailsAbove(p.View, p.From)
	}
	return f
}

// Add takes the next entry.
func (f *detailsFollower) Add(s *ledger.Step) error {
	if !s.IsNamed() {
		return nil
	}
	if !f.isMarked(s.Ledger(), s.Height()) || !f.isMarked(Platform, s.Height()) || f.number >= allDetails.Length(f.View) {
		return fmt.Errorf("entry %d is transaction %d, and has no details of that number", s.Index, f.number)
	}
	if !f.SkipsArchive || f.number >= allDetails.First(f.View) {
		d := allDetails.At(f.View, f.number)
		if !d.hasLegs(s.Legs) || f.From == 0 && !d.hasBalances(s.Legs) {
			return fmt.Errorf("the details of transaction %d do not say what entry %d says", f.number, s.Index)
		}
	}
	f.number++
	f.booked++
	if len(s.Reverses) > 0 {
		return f.addReversal(s, string(s.Reverses))
	}
	return nil
}

func (f *detailsFollower) isMarked(name string, height uint64) bool {
	p, isKnown := f.pages[name]
	if isKnown && p.Number == height/pageHeights {
		return p.has(height)
	}
	p, _ = pages.Get(f.View, pageKey(name, height/pageHeights))
	f.pages[name] = p
	return p.has(height) && (p.First == f.number || !f.Covers(p.Number*pageHeights))
}

func (f *detailsFollower) addReversal(s *ledger.Step, id string) error {
	height := ledger.HeightOf(id)
	if f.Covers(height) {
		original, _ := ledger.Find(f.View, id)
		height = original.Height
	}
	if r, _ := reversals.Get(f.View, store.Uint64(height)); r.By != s.Height() {
		return fmt.Errorf("entry %d is a reversal, and its original does not know", s.Index)
	}
	f.reversing++
	return nil
}

// Finish checks that there are no details, marks or reversals beyond those that Add has matched to entries.
func (f *detailsFollower) Finish() error {
	marks := 0
	for _, p := range pages.Scan(f.View, store.All{}, nil) {
		if p.Marks == (page{}).Marks {
			return fmt.Errorf("page %d of the transaction index of %s lists no transaction", p.Number, p.Ledger)
		}
		for place := range uint64(pageHeights) {
			if height := p.Number*pageHeights + place; p.has(height) && f.Covers(height) {
				marks++
			}
		}
	}
	for _, r := range reversals.Scan(f.View, store.All{}, nil) {
		if f.Covers(r.By) {
			f.reversing--
		}
	}
	if length := allDetails.Length(f.View); length != f.number || marks != 2*f.booked || f.reversing != 0 {
		return fmt.Errorf("%d transactions have %d detail records and %d index entries, or a reversal has no entry", f.number, length, marks)
	}
	return f.compareLedgers()
}

// compareLedgers checks that the ledger of each named account exists, and that the account's currency still has the
// decimals with which the account was opened.
func (f *detailsFollower) compareLedgers() error {
	decimalsOf := decimalsIn(f.View)
	for _, a := range f.Books.Accounts {
		if a.IsNamed() && (a.Decimals != decimalsOf(a) || !ledgers.Has(f.View, store.Text(a.Ledger))) {
			return fmt.Errorf("account %s was opened in %s with %d decimals, and that ledger is missing or has others", a.ID, a.Ledger, a.Decimals)
		}
	}
	return nil
}

func (d *details) hasLegs(legs []rules.Leg) bool {
	if len(d.Balances) != len(legs) {
		return false
	}
	if len(d.Splits) == 0 && len(legs) == 2 {
		return true
	}
	left := slices.Clone(legs)
	for _, s := range d.Splits {
		if max(s.Debit, s.Credit) >= uint64(len(left)) {
			return false
		}
		left[s.Debit].Net += int64(s.Amount)
		left[s.Credit].Net -= int64(s.Amount)
	}
	return !slices.ContainsFunc(left, func(l rules.Leg) bool { return l.Net != 0 })
}

// hasBalances reports whether the stored balances equal those that the replay has derived. The legs must belong to the
// entry that was replayed last, because their accounts hold the replay's running totals.
func (d *details) hasBalances(legs []rules.Leg) bool {
	return slices.EqualFunc(d.Balances, legs, func(balance ledger.Amount, leg rules.Leg) bool {
		a := leg.Account
		return int64(balance) == a.Signed(a.Credits-a.Debits)
	})
}

// referencesFollower checks the table references against the references in the entries. The table is not in chain order,
// so instead of looking up each reference, the follower hashes each with its height under a random seed. For each ledger,
// the hashes from the entries and those from the table must have the same sum.
type referencesFollower struct {
	*ledger.Replay
	seed maphash.Seed
	sums map[string]uint64 // by ledger
}

func followReferences(p *ledger.Replay) ledger.Follower {
	return &referencesFollower{p, maphash.MakeSeed(), map[string]uint64{}}
}

func (f *referencesFollower) hash(ofText, height uint64) uint64 {
	return maphash.Comparable(f.seed, [2]uint64{ofText, height})
}

// Add takes the next entry.
func (f *referencesFollower) Add(s *ledger.Step) error {
	if s.IsNamed() && len(s.Reference) > 0 {
		f.sums[s.Ledger()] += f.hash(maphash.Bytes(f.seed, s.Reference), s.Height())
	}
	return nil
}

// Finish subtracts the hashes of the stored references of transactions, which must leave every sum at zero. It checks the
// reference of a hold directly against that hold.
func (f *referencesFollower) Finish() error {
	for _, u := range references.Scan(f.View, store.All{}, nil) {
		if u.Hold != "" {
			if h, _ := ledger.HoldOf(f.View, u.Hold); h.Tenant != u.Ledger || h.Reference != u.Reference.Text {
				return fmt.Errorf("a reference of %s leads to hold %s, which has another", u.Ledger, u.Hold)
			}
		} else if f.Covers(u.Height) {
			f.sums[u.Ledger] -= f.hash(maphash.String(f.seed, u.Reference.Text), u.Height)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(f.sums)) {
		if f.sums[name] != 0 {
			return fmt.Errorf("the references of %s do not lead to the entries that have them", name)
		}
	}
	return nil
}

func checkStoppedAccounts(v *store.View) error {
	hasStop := map[store.ID]bool{}
	for _, h := range holdings.Scan(v, store.All{}, nil) {
		if screening.Stops(v, h.Party) {
			hasStop[h.Account] = true
		}
	}
	for _, a := range ledger.AllAccounts(v) {
		if stopped := a.Flags&ledger.Stopped != 0; a.Code == ledger.Own && stopped != hasStop[a.ID] {
			return fmt.Errorf("account %s is on sanctions hold: %t, which contradicts the screening status of its parties", a.ID, stopped)
		}
	}
	return nil
}
