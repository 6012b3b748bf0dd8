package custody

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/custody/address"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/settings"
	"coffer/store"
)

// Watch is how far a network has come: its addresses, and the scanner's reports.
type Watch struct {
	Network   string     `cbor:"1,keyasint"`
	NextIndex uint32     `cbor:"2,keyasint,omitempty"` // of the next address on branch 0
	Epoch     uint32     `cbor:"3,keyasint"`           // in which it was counted
	Height    uint64     `cbor:"4,keyasint,omitempty"` // the highest block reported
	HeardAt   store.Time `cbor:"5,keyasint,omitempty"`
	Branches  []Branch   `cbor:"6,keyasint,omitempty" since:"2"` // new addresses come from the last, if there is one
}

var watches = store.NewTable("custody.watches", func(w *Watch) store.Text { return store.Text(w.Network) })

const (
	firstEpoch = 1
	skipped    = 1000 // addresses, for each restore
	maxSkips   = 8    // at once: an operator may name any epoch, and deriving holds up the log
	// MaxSilence is how long the scanner may say nothing of a network.
	MaxSilence = 10 * store.Minute
)

// WatchOf returns how a network stands.
func WatchOf(r store.Reader, network string) Watch {
	w, _ := watches.Get(r, store.Text(network))
	w.Network, w.Epoch, w.Branches = network, max(w.Epoch, firstEpoch), slices.Clone(w.Branches)
	return w
}

// Silent names the networks that have a key in the settings and no recent report, and counts all with a key.
func Silent(r store.Reader, now store.Time) (silent []string, configured int) {
	for _, n := range asset.Networks {
		if n.Key.Of(r) == "" {
			continue
		}
		if configured++; WatchOf(r, n.Name).HeardAt.Add(MaxSilence) <= now {
			silent = append(silent, n.Name)
		}
	}
	return silent, configured
}

// accountKey is empty where a network has none. Everybody can spend from the test keys, so
// production never takes them.
func accountKey(r store.Reader, n asset.Network) string {
	key := cmp.Or(n.Key.Of(r), address.TestKey(n.Name))
	if settings.Mode.Of(r) == settings.Production && address.IsTestKey(key) {
		return ""
	}
	return key
}

// watchIn returns how a network stands in an epoch, or in a later one that is on record. A
// restore may have forgotten owners, so the next addresses become nobody's, and new ones come from a new branch.
func watchIn(ctx *fsm.Context, n asset.Network, epoch uint32) Watch {
	for _, e := range fsm.Restores(ctx) {
		epoch = max(epoch, e.Epoch)
	}
	w := WatchOf(ctx, n.Name)
	if w.Epoch < epoch {
		key := accountKey(ctx, n)
		for range skipped * min(epoch-w.Epoch, maxSkips) {
			w.derive(ctx, key, "")
		}
		w.Epoch = epoch
	}
	if !legacyKeepsBranchAfterRestore(ctx) {
		w.branchOff(ctx.Now)
	}
	return w
}

// derive uses the next index up, and stores its address. Without a key there is none.
func (w *Watch) derive(ctx *fsm.Context, key string, owner store.ID) (a Address, ok bool) {
	branch := w.present().Number
	next := w.counter(branch)
	text, err := address.DeriveOn(w.Network, key, branch, *next)
	a = Address{Text: text, Network: w.Network, Branch: branch, Index: *next, Owner: owner}
	if *next++; err == nil {
		addresses.Put(ctx, a)
	}
	return a, err == nil
}

// networkOf returns a network on which a currency moves.
func networkOf(name, currency string) (asset.Network, error) {
	n, _ := asset.FindNetwork(name)
	if a, _ := asset.Find(currency); !a.On(name) {
		return n, ErrAsset.With(fsm.Text("field", "asset"), fsm.Text("reason", "must move on the network"))
	}
	return n, nil
}

// ethereumFinality is the count of blocks that covers finality on Ethereum, for the signer and for hot wallets alike.
const ethereumFinality = asset.EthereumFinality

// NetworkAt returns the network of a name, with the number of confirmations that is in force.
func NetworkAt(r store.Reader, name string) (asset.Network, bool) {
	n, known := asset.FindNetwork(name)
	if legacyCountsOneEpoch(r) {
		n.Confirmations = legacyConfirmations(n.Confirmations)
	}
	return n, known
}

// FinalAt is the number of confirmations at which the withdrawal is paid. It never changes, so that a paid one stays paid.
func (w *Withdrawal) FinalAt() int64 {
	n, _ := asset.FindNetwork(w.Terms.Network)
	return cmp.Or(w.Finality, legacyConfirmations(n.Confirmations))
}
