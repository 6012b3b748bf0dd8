package ledger

import (
	"cmp"
	"fmt"
	"slices"

	"coffer/ledgerchain"
	"coffer/store"
)

// Replay adds the books up again from the chain, entry by entry, and compares
// the result with the accounts. It needs every row from the first one on.
// Accounts with erased entries are held against a seal instead.
type Replay struct {
	sums   map[store.ID]replayed
	owners map[store.ID]uint64 // latest height of each owner
	of     map[store.ID]store.ID
	erased map[uint64]bool // by height
}

type replayed struct {
	debits, credits Amount
	currency        string
	last            uint64
	partial         bool // some of its entries are erased
}

// NewReplay starts a replay of a view's chain.
func NewReplay(v *store.View) *Replay {
	p := &Replay{sums: map[store.ID]replayed{}, owners: map[store.ID]uint64{}, of: map[store.ID]store.ID{}, erased: map[uint64]bool{}}
	for _, e := range erasures.Scan(v, store.All{}, nil) {
		p.erased[e.Index+1] = true
	}
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		p.of[a.ID] = a.Owner
	}
	return p
}

// Add takes the next entry. It reports postings that do not sum to zero and
// links that do not lead to the rows before.
func (p *Replay) Add(f *Fact) error {
	height := f.Entry.Index + 1
	if f.Erased != p.erased[height] {
		return fmt.Errorf("entry %d: its opening is erased: %v, its erasure is on record: %v", f.Entry.Index, f.Erased, !f.Erased)
	}
	if f.Erased {
		return nil
	}
	var sum Amount
	var mixed map[string]Amount // by currency, for an entry with several
	actor := f.Actor()
	for i, leg := range f.Legs {
		s := p.sums[leg.Account]
		want := ledgerchain.Link{Account: s.last}
		if owner := p.of[leg.Account]; owner != "" {
			want.Owner = p.owners[owner]
			if owner == actor {
				actor = "" // the leg's link leads on for him
			}
		}
		got := f.row.Link(i)
		if !p.leadsTo(got.Account, want.Account) || !p.leadsTo(got.Owner, want.Owner) {
			return fmt.Errorf("entry %d, leg %d: links to %+v, the rows before are %+v", f.Entry.Index, i, got, want)
		}
		currency := cmp.Or(leg.Currency, f.Currency)
		if s.currency != "" && s.currency != currency {
			return fmt.Errorf("entry %d moves %s on account %s of %s", f.Entry.Index, currency, leg.Account, s.currency)
		}
		if sum += leg.Net; leg.Currency != "" {
			if mixed == nil {
				mixed = map[string]Amount{}
			}
			mixed[currency] += leg.Net
		}
		s.currency, s.last, s.partial = currency, height, s.partial || got.Account != want.Account
		if leg.Net < 0 {
			s.debits -= leg.Net
		} else {
			s.credits += leg.Net
		}
		p.sums[leg.Account] = s
	}
	if err := p.addActor(f, actor); err != nil {
		return err
	}
	for _, leg := range f.Legs {
		if owner := p.of[leg.Account]; owner != "" {
			p.owners[owner] = height
		}
		sum = cmp.Or(sum, mixed[leg.Currency])
	}
	if sum != 0 {
		return fmt.Errorf("entry %d: postings sum to %d", f.Entry.Index, sum)
	}
	return nil
}

// leadsTo tells that a link names the latest row that was seen, or an erased one behind it.
func (p *Replay) leadsTo(link, seen uint64) bool {
	return link == seen || link > seen && p.erased[link]
}

// addActor takes the link of an actor who owns none of the accounts.
func (p *Replay) addActor(f *Fact, actor store.ID) error {
	legs := len(f.Legs)
	if others := f.row.Links() - legs; actor == "" && others != 0 || actor != "" && others != 1 {
		return fmt.Errorf("entry %d has %d links for %d legs", f.Entry.Index, f.row.Links(), legs)
	}
	if actor == "" {
		return nil
	}
	if got, want := f.row.Link(legs), (ledgerchain.Link{Owner: p.owners[actor]}); got.Account != 0 || !p.leadsTo(got.Owner, want.Owner) {
		return fmt.Errorf("entry %d, actor: links to %+v, the row before is %+v", f.Entry.Index, got, want)
	}
	p.owners[actor] = f.Entry.Index + 1
	return nil
}

// Compare tells whether the accounts hold exactly what the chain says.
func (p *Replay) Compare(v *store.View) error {
	seen := 0
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		s, moved := p.sums[a.ID]
		if moved {
			seen++
		}
		fits := s.debits == a.Debits && s.credits == a.Credits
		if s.partial || s.last != a.Last {
			fits = s.debits <= a.Debits && s.credits <= a.Credits // the seal answers for the rest
		}
		if !fits || !p.leadsTo(a.Last, s.last) || moved && s.currency != a.Currency {
			return fmt.Errorf("account %s holds debits %d, credits %d, last %d; the chain says %d, %d, %d",
				a.ID, a.Debits, a.Credits, a.Last, s.debits, s.credits, s.last)
		}
	}
	if seen != len(p.sums) {
		return fmt.Errorf("the chain moves %d accounts, %d exist", len(p.sums), seen)
	}
	return cmp.Or(p.compareOwners(v), p.compareSeal(v))
}

// compareSeal checks the seal that stands for erased entries, else the latest.
func (p *Replay) compareSeal(v *store.View) error {
	if base, ok := BaseSeal(v); ok {
		return base.check(v)
	}
	if len(p.erased) > 0 {
		return fmt.Errorf("%d openings are erased, and no seal covers them all", len(p.erased))
	}
	return CheckLatestSeal(v)
}

func (p *Replay) compareOwners(v *store.View) error {
	seen := 0
	for _, o := range owners.Scan(v, store.All{}, nil) {
		if p.owners[o.ID] != 0 || !p.erased[o.Last] {
			seen++
		}
		if !p.leadsTo(o.Last, p.owners[o.ID]) {
			return fmt.Errorf("history of %s goes on at %d, the chain says %d", o.ID, o.Last, p.owners[o.ID])
		}
	}
	if seen != len(p.owners) {
		return fmt.Errorf("%d users have a history, the chain says %d", seen, len(p.owners))
	}
	return nil
}

// replayAll is the replay as an invariant, for histories short enough.
func replayAll(v *store.View) error {
	p := NewReplay(v)
	for index := range ledgerchain.Size(v) {
		f := FactAt(v, index)
		if err := p.Add(&f); err != nil {
			return err
		}
	}
	return p.Compare(v)
}

// TrialBalance is the sum of debits and credits of one tenant and currency.
type TrialBalance struct {
	Tenant          string
	Currency        string
	Debits, Credits Amount
	// Positive and Negative add up the balances above and below zero, as far as 63 bits go.
	Positive, Negative Amount
	Accounts           int
}

// TrialBalances adds all accounts up, by currency and tenant.
func TrialBalances(r store.Reader) []TrialBalance {
	list, _ := trialBalances(r, func() bool { return true })
	return list
}

// Imbalance adds up over all tenants and currencies how far debits and credits are apart:
// zero in sound books. It asks goOn at each account; false ends it without a
// result.
func Imbalance(r store.Reader, goOn func() bool) (sum Amount, complete bool) {
	list, complete := trialBalances(r, goOn)
	for _, t := range list {
		sum += max(t.Debits-t.Credits, t.Credits-t.Debits)
	}
	return sum, complete
}

func trialBalances(r store.Reader, goOn func() bool) (list []TrialBalance, complete bool) {
	places := map[textPair]int{}
	for _, a := range accounts.Scan(r, store.All{}, nil) {
		if !goOn() {
			return nil, false
		}
		at, listed := places[pairOf(a.Tenant, a.Currency)]
		if !listed {
			at, list = len(list), append(list, TrialBalance{Tenant: a.Tenant, Currency: a.Currency})
			places[pairOf(a.Tenant, a.Currency)] = at
		}
		list[at].Debits += a.Debits
		list[at].Credits += a.Credits
		if balance := a.Balance(); balance > 0 {
			list[at].Positive = list[at].Positive.PlusCapped(balance)
		} else {
			list[at].Negative = list[at].Negative.PlusCapped(balance)
		}
		list[at].Accounts++
	}
	slices.SortFunc(list, func(a, b TrialBalance) int {
		return cmp.Or(cmp.Compare(a.Currency, b.Currency), cmp.Compare(a.Tenant, b.Tenant))
	})
	return list, true
}

func booksBalance(v *store.View) error {
	for _, t := range TrialBalances(v) {
		if t.Debits != t.Credits {
			return fmt.Errorf("%s of %s: debits are %d, credits %d", t.Currency, t.Tenant, t.Debits, t.Credits)
		}
	}
	return nil
}

func noOverdraft(v *store.View) error {
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		if a.Debits < 0 || a.Credits < 0 || a.Pending < 0 {
			return fmt.Errorf("account %s has a negative side", a.ID)
		}
		if a.short() != (a.Flags&Overdrawn != 0) {
			return fmt.Errorf("account %s has %d available, owing is %v", a.ID, a.Available(), !a.short())
		}
		if listed := debtors.Has(v, store.PairOf(store.Text(a.Tenant), a.ID)); listed != (a.Flags&Overdrawn != 0) {
			return fmt.Errorf("account %s is a debtor: %v, and overdrawn: %v", a.ID, listed, !listed)
		}
	}
	return nil
}

func holdsAddUp(v *store.View) error {
	pending := map[store.ID]Amount{}
	for _, h := range holds.Scan(v, store.All{}, nil) {
		if h.Status == Held {
			pending[h.Account] += h.Remaining()
		}
	}
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		if pending[a.ID] != a.Pending {
			return fmt.Errorf("account %s: %d is reserved, its holds say %d", a.ID, a.Pending, pending[a.ID])
		}
	}
	return nil
}

// ReplayInvariant names the invariant that reads the whole chain; a verifier
// that reads the chain anyway runs a Replay itself instead.
const ReplayInvariant = "balances are the sums of the postings in the chain"
