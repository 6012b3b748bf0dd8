package book

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/store"
)

// Parts finds several transactions without a line that may together be the money of one line. It knows the two usual cases:
// one payment for consecutive transactions of an account, and a transaction whose fee was posted separately on the same day.
// It tries no other combinations, because among many transactions some would add up to any amount.
type Parts struct {
	ofAccount map[store.ID][]Unstated
	fees      map[dayAmount][]Unstated
	taken     map[uint64]bool // by height
}

type dayAmount struct {
	day    ledger.Day
	amount ledger.Amount
}

// NewParts returns Parts that have no transaction yet.
func NewParts() *Parts {
	return &Parts{ofAccount: map[store.ID][]Unstated{}, fees: map[dayAmount][]Unstated{}, taken: map[uint64]bool{}}
}

// Add enters a transaction with its legs. It counts as a fee if it has moved only revenue and expense accounts beside the bound one.
func (p *Parts) Add(r store.Reader, u Unstated, legs []ledger.Leg) {
	isFee := true
	for _, leg := range legs {
		if leg.Account == u.Account {
			continue
		}
		p.ofAccount[leg.Account] = append(p.ofAccount[leg.Account], u)
		a, _ := ledger.Get(r, leg.Account)
		isFee = isFee && (a.Kind == ledger.Revenue || a.Kind == ledger.Expense)
	}
	if isFee {
		key := dayAmount{u.Day, u.Amount}
		p.fees[key] = append(p.fees[key], u)
	}
}

// Take returns two or more transactions that have the amount of a line together, and that belong to an account.
// It returns nil if there are none, and never returns a transaction twice.
func (p *Parts) Take(account store.ID, amount ledger.Amount) []Unstated {
	isUnfit := func(u Unstated) bool {
		return p.taken[u.Height] || u.Amount == amount || (u.Amount > 0) != (amount > 0)
	}
	own := slices.DeleteFunc(slices.Clone(p.ofAccount[account]), isUnfit)
	parts := p.withFee(own, amount)
	if parts == nil {
		parts = consecutive(own, amount)
	}
	for _, u := range parts {
		p.taken[u.Height] = true
	}
	return parts
}

func (p *Parts) withFee(own []Unstated, amount ledger.Amount) []Unstated {
	for _, u := range own {
		for _, fee := range p.fees[dayAmount{u.Day, amount - u.Amount}] {
			if fee.Height != u.Height && !p.taken[fee.Height] {
				return []Unstated{u, fee}
			}
		}
	}
	return nil
}

// consecutive returns the first run of transactions that adds up to an amount. All must have the sign of that amount.
func consecutive(own []Unstated, amount ledger.Amount) []Unstated {
	size := func(a ledger.Amount) ledger.Amount { return max(a, -a) }
	first := 0
	lacking := size(amount)
	for last, u := range own {
		lacking -= size(u.Amount)
		for lacking < 0 {
			lacking += size(own[first].Amount)
			first++
		}
		if lacking == 0 {
			return own[first : last+1]
		}
	}
	return nil
}
