package ledger_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// wallets is a bank in which a user has two wallets, with 100,000 in the first.
type wallets struct {
	*bank.Bank
	from, to store.ID
}

// newWallets leaves out the replay at the end, which would take seconds for a long history.
func newWallets(t *testing.T, version uint32) *wallets {
	b := bank.New(t, fsmtest.Options{Version: version, Unchecked: true}, vaultModule())
	t.Cleanup(b.CheckInvariants)
	b.Register("ann@example.org")
	return &wallets{b, b.Open("KZT", "from", 100_000), b.Open("KZT", "to", 0)}
}

// send transfers an amount and returns the id of the entry.
func (w *wallets) send(amount ledger.Amount) (entry string) {
	fsmtest.Must(w.Machine, wallet.TransferFunds, wallet.Transfer{From: w.from, To: w.to, Amount: amount})
	w.Read(func(v *store.View) { entry = ledger.FactAt(v, ledger.Size(v)-1).ID })
	return entry
}

func (w *wallets) finalize() {
	bank.By(w.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
}

// index takes one step, as the leader does, and tells that lines are ready.
func (w *wallets) index() (ready bool) {
	w.AsNode(func() {
		fsmtest.Must(w.Machine, fsm.FillIndexes, fsm.Nothing{})
		fsmtest.Must(w.Machine, ledger.IndexLines, fsm.Nothing{})
	})
	w.Read(func(v *store.View) { ready = ledger.Ready(v) })
	return ready
}

func (w *wallets) upgrade() {
	w.finalize()
	for step := 0; !w.index(); step++ {
		if step > 100 {
			w.Fatal("the lines never get ready")
		}
	}
}

type shownLine struct {
	At           ledger.Position
	Erased       bool
	Net, Balance ledger.Amount
}

func (w *wallets) lines(id store.ID) (all []shownLine) {
	w.Read(func(v *store.View) {
		a, _ := ledger.Get(v, id)
		for l := range a.Lines(v, ledger.Position{}, ledger.LastDay) {
			all = append(all, shownLine{l.Position, l.Fact.Erased, l.Net, l.Balance})
		}
	})
	return all
}

func (w *wallets) journal() (all []ledger.Position) {
	w.Read(func(v *store.View) {
		all = slices.Collect(ledger.Journal(v, identity.AEVION, ledger.Position{}, ledger.LastDay))
	})
	return all
}

func TestTheBackfillGivesTheLinesOfANewLedger(t *testing.T) {
	live, old := newWallets(t, 2), newWallets(t, 1)
	for _, w := range []*wallets{live, old} {
		var entries []string
		for i := range 1100 { // These are more than one step takes.
			if entries = append(entries, w.send(ledger.Amount(1+i%7))); i%150 == 0 {
				w.Advance(store.Day)
			}
		}
		if w == old {
			w.finalize()
			w.Equal(w.index(), false)
		}
		w.send(11)
		w.Erase(entries[70])
		w.Equal(w.index(), true)
		w.send(12)
	}
	old.Equal(len(old.lines(old.to)), 1102)
	old.Equal(old.lines(old.to), live.lines(live.to))
	old.Equal(old.lines(old.from), live.lines(live.from))
	old.Equal(old.journal(), live.journal())
}

// amounts are net and balance of each line, after a 0 for one whose entry is erased.
func amounts(lines []shownLine) (all []ledger.Amount) {
	for _, l := range lines {
		if l.Erased {
			all = append(all, 0)
		}
		all = append(all, l.Net, l.Balance)
	}
	return all
}

func TestAnErasedEntryKeepsItsLine(t *testing.T) {
	w := newWallets(t, 2)
	entries := []string{w.send(1), w.send(2), w.send(4), w.send(8)}
	w.Erase(entries[1])
	w.Equal(amounts(w.lines(w.to)), []ledger.Amount{1, 1, 0, 2, 3, 4, 7, 8, 15})
	w.Erase(entries[0])
	w.Erase(entries[3])
	w.Equal(amounts(w.lines(w.to)), []ledger.Amount{0, 1, 1, 0, 2, 3, 4, 7, 0, 8, 15})
}

func TestWhatWasErasedBeforeTheUpgradeIsBroughtForward(t *testing.T) {
	w := newWallets(t, 1)
	entries := []string{w.send(1), w.send(2), w.send(4), w.send(8)}
	w.Erase(entries[1])
	w.Erase(entries[3])
	w.upgrade()
	w.send(16)
	w.Equal(amounts(w.lines(w.to)), []ledger.Amount{1, 11, 4, 15, 16, 31})
}

func TestHoldsFromBeforeTheUpgradeAreListedWithTheirLedger(t *testing.T) {
	w := newWallets(t, 1)
	var want, got []store.ID
	for range 1030 { // These are more than one step takes.
		want = append(want, fsmtest.Must(w.Machine, reserveSum, reserve{Account: w.from, Amount: 1}).ID)
	}
	w.upgrade()
	want = append(want, fsmtest.Must(w.Machine, reserveSum, reserve{Account: w.from, Amount: 1}).ID)
	w.Read(func(v *store.View) {
		for _, h := range ledger.Holds(v, identity.AEVION, "", nil) {
			got = append(got, h.ID)
		}
	})
	w.Equal(got, want)
}

func TestNamesOfBuiltInAccountsGoBothWays(t *testing.T) {
	w := newWallets(t, 2)
	named := map[string]store.ID{
		"escrow:KZT": ledger.System(identity.AEVION, ledger.Escrow, "KZT"), "bank:KZT:sepa": ledger.Clearing(identity.AEVION, ledger.Bank, "KZT", "sepa"),
		"suspense:KZT:tx:1": ledger.Clearing(identity.AEVION, ledger.Suspense, "KZT", "tx:1"), "payout:KZT:legacy": "payout:KZT",
	}
	for name, id := range named {
		fsmtest.Must(w.Machine, openAccount, ledger.Account{ID: id, Code: name[:slices.Index([]byte(name), ':')], Kind: ledger.KindOf(id), Currency: "KZT", Tenant: identity.AEVION})
	}
	named["customers:"+string(w.from)], named["customers:"+string(w.to)] = w.from, w.to
	w.Read(func(v *store.View) {
		for name, id := range named {
			a, _ := ledger.Named(v, identity.AEVION, name)
			_, elsewhere := ledger.Named(v, identity.VirtuOZ, name)
			w.Equal([]any{ledger.NameOf(v, id), a.ID, elsewhere}, []any{name, id, false})
		}
		for _, name := range []string{"", "escrow", string(w.from), "escrow:aevion:KZT", "customers:payout:KZT", "escrow:aevion:KZT:legacy", string(w.from) + ":legacy"} {
			if a, ok := ledger.Named(v, identity.AEVION, name); ok {
				t.Errorf("%q is a second name of %s", name, a.ID)
			}
		}
		for prefix, want := range map[string]int{"customers:": 2, "bank:K": 1, "payout:": 1, "nothing:": 0, "": len(named) + 1} { // The deposit has opened one.
			got := 0
			for range ledger.Accounts(v, identity.AEVION, prefix, nil) {
				got++
			}
			w.Equal([]any{prefix, got}, []any{prefix, want})
		}
	})
}
