package custody

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/custody/address"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/store"
)

// Branch holds the addresses <account key>/Number/i that are given out after one restore. A restored
// ledger cannot know how many addresses its lost history has given out, or what another restore of
// the same backup has done. So it leaves their branches for one of its own.
type Branch struct {
	Number    uint32 `cbor:"1,keyasint"`
	NextIndex uint32 `cbor:"2,keyasint,omitempty"`
	Epoch     uint32 `cbor:"3,keyasint"` // in which it began
}

// Path is the place of an address below its account key.
type Path struct {
	Branch uint32 `cbor:"1,keyasint,omitempty"`
	Index  uint32 `cbor:"2,keyasint,omitempty"`
}

const (
	// maxChild is the highest branch and index: those above are hardened, and need the private key.
	maxChild = 1<<31 - 1
	// firstBranch leaves out 0, where a ledger begins, and 1, where wallets keep their change.
	firstBranch = 2
	millisecond = store.Second / 1000
)

// present is the branch from which new addresses come.
func (w *Watch) present() Branch {
	if len(w.Branches) == 0 {
		return Branch{NextIndex: w.NextIndex, Epoch: firstEpoch}
	}
	return w.Branches[len(w.Branches)-1]
}

// counter points to the next index of a branch. It is nil for a branch that the ledger does not know.
func (w *Watch) counter(branch uint32) *uint32 {
	if branch == 0 {
		return &w.NextIndex
	}
	if at := slices.IndexFunc(w.Branches, func(b Branch) bool { return b.Number == branch }); at >= 0 {
		return &w.Branches[at].NextIndex
	}
	return nil
}

// Count is how many addresses the signer has to watch.
func (w *Watch) Count() int64 {
	count := int64(w.NextIndex)
	for _, b := range w.Branches {
		count += int64(b.NextIndex)
	}
	return count
}

// branchOff begins a branch unless the epoch has one. Its number is the time in milliseconds, which
// wraps after 24 days. Two restores meet only in the same millisecond of that cycle, and whoever has
// lost the number can search for it by the day.
func (w *Watch) branchOff(now store.Time) {
	if w.present().Epoch >= w.Epoch {
		return
	}
	number := uint32(0)
	for tick := int64(now) / millisecond; w.counter(number) != nil; tick++ {
		number = firstBranch + uint32(tick%(maxChild+1-firstBranch))
	}
	w.Branches = append(w.Branches, Branch{Number: number, Epoch: w.Epoch})
}

// recall stores an address that only a lost history has given out, as nobody's, if the signer's
// path leads to it. New addresses never come from below it.
func (w *Watch) recall(ctx *fsm.Context, n asset.Network, o *Observation) {
	if _, known := FindAddress(ctx, n.Name, o.Address); known || o.Path == (Path{}) || w.Epoch == firstEpoch {
		return
	}
	derived, err := address.DeriveOn(n.Name, accountKey(ctx, n), o.Path.Branch, o.Path.Index)
	if reported, _ := address.Parse(n.Name, o.Address); err != nil || reported != derived {
		return
	}
	addresses.Put(ctx, Address{Text: derived, Network: n.Name, Branch: o.Path.Branch, Index: o.Path.Index})
	if next := w.counter(o.Path.Branch); next != nil {
		*next = max(*next, o.Path.Index+1)
	}
}
