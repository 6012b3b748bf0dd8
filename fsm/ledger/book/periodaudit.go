package book

import (
	"errors"
	"fmt"
	"slices"

	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
	"coffer/store"
)

// periodsFollower compares the stored periods, their blocks and the ledgers' locks with the closings that package rules
// has found in the chain.
type periodsFollower struct{ *ledger.Replay }

func followPeriods(p *ledger.Replay) ledger.Follower { return periodsFollower{p} }

// Add does nothing, because package rules already collects the closings from the entries.
func (periodsFollower) Add(*ledger.Step) error { return nil }

// Finish checks that each closing in the chain has a matching period, and that each ledger is locked through its last
// period.
func (f periodsFollower) Finish() error {
	closings := map[uint64]rules.Closing{}
	for _, c := range f.Books.Closings {
		closings[c.Index+1] = c
	}
	var locks []ledger.Lock
	unclaimed := 0
	for range blocks.Scan(f.View, store.All{}, nil) {
		unclaimed++
	}
	for _, p := range periods.Scan(f.View, store.All{}, nil) {
		if len(locks) == 0 || locks[len(locks)-1].Tenant != p.Ledger {
			locks = append(locks, ledger.Lock{Tenant: p.Ledger})
		}
		lock := &locks[len(locks)-1]
		lock.Through = p.Through
		lock.Closings++
		stored := p.blocks(f.View)
		unclaimed -= len(stored)
		closing := closings[p.Height]
		delete(closings, p.Height)
		if p.Number != lock.Closings || !f.isOfEntry(&p, &closing, stored) {
			return fmt.Errorf("the closing of %s through %s is not that of its entry", p.Ledger, p.Through)
		}
		if !p.hasBlocks(f.View, &closing, stored) {
			return fmt.Errorf("the balances of %s through %s have changed since the closing", p.Ledger, p.Through)
		}
	}
	if len(closings) > 0 || unclaimed > 0 {
		return fmt.Errorf("%d closings of the chain and %d blocks of balances have no period", len(closings), unclaimed)
	}
	if !slices.Equal(locks, ledger.Locks(f.View)) {
		return errors.New("the ledgers are not locked through their last closings")
	}
	return nil
}

func (f periodsFollower) isOfEntry(p *Period, c *rules.Closing, stored []block) bool {
	if p.Height == 0 {
		return true
	}
	if ledgerchain.RootOf(rootsOf(stored)) != p.Root {
		return false
	}
	if !f.Covers(p.Height) {
		return true
	}
	isSame := c.Ledger == p.Ledger && c.Through == int64(p.Through) && c.Accounts == p.Accounts && c.Root == p.Root
	return isSame && ledger.FactAt(f.View, c.Index).ID == p.Entry
}

// hasBlocks reports whether the stored blocks match the period's closing balances. If package rules could derive the
// blocks from the entries, it compares with those. Otherwise it recomputes them from the account lines.
func (p *Period) hasBlocks(v *store.View, c *rules.Closing, stored []block) bool {
	if c.IsDerived {
		left := p.Accounts
		return slices.EqualFunc(stored, c.Blocks, func(b block, derived rules.Block) bool {
			leaves := min(left, blockLeaves)
			left -= leaves
			return b.First == derived.First && b.Root == derived.Root && b.Leaves == leaves
		})
	}
	first := ""
	for _, b := range stored {
		balances, hashes := p.leaves(v, first, blockLeaves)
		if len(hashes) == 0 || uint64(len(hashes)) != b.Leaves || ledgerchain.RootOf(hashes) != b.Root || balances[0].Account != b.First {
			return false
		}
		first = ledger.NameAfter(balances[len(balances)-1].Account)
	}
	return true
}
