package seal_test

import (
	"encoding/hex"
	"fmt"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/audit/seal"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/modules"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
	"coffer/store"
)

var (
	carol = fsm.Actor{Kind: fsm.Operator, ID: "carol", From: "carol@a"}
	dave  = fsm.Actor{Kind: fsm.Operator, ID: "dave", From: "dave@b"}
	next  = seal.NextSalt{ID: bank.NextSalt.ID().String()}
)

// payer returns a function by which Ann pays Bob, and which returns the id of the entry.
func payer(b *bank.Bank) func(memo string) string {
	b.Register("bob@example.org")
	to := b.Open("KZT", "", 0)
	ann := b.Register("ann@example.org")
	from := b.Open("KZT", "", 100_000)
	return func(memo string) string {
		return bank.By(b, ann, wallet.TransferFunds, wallet.Transfer{From: from, To: to, Amount: 100, Memo: memo}).Entry
	}
}

func erasure(entries ...string) seal.Erasure { return seal.Erasure{Entries: entries} }

func refusal[In, Out any](c fsm.Command[In, Out], want *fsm.Rejection, prepare func(*bank.Bank) In) bank.Refusal {
	return bank.On(c.Name, want.Code, func(b *bank.Bank) error {
		in := prepare(b)
		if want != fsm.ErrNotPermitted {
			b.As(carol)
		}
		return bank.Submit(b, c, in)
	})
}

func given[In any](in In) func(*bank.Bank) In { return func(*bank.Bank) In { return in } }

func beforeEventsAreIndexed() bank.Refusal {
	r := refusal(seal.EraseOpenings, ledger.ErrNotReady, func(b *bank.Bank) seal.Erasure {
		b.CreateLedger("shop")
		b.OpenAccounts(ledger.Liability, "EUR", 0, "ann")
		bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
		return seal.Erasure{Ledger: "shop", Accounts: []string{"ann"}}
	})
	r.Version = 6
	return r
}

func TestRefusals(t *testing.T) {
	bank.CheckRefusals(t, "seal.", []bank.Refusal{
		refusal(seal.ClosePeriod, fsm.ErrNotPermitted, (*bank.Bank).Period),
		refusal(seal.ClosePeriod, ledger.ErrUnfounded, (*bank.Bank).Period),
		refusal(seal.ClosePeriod, seal.ErrStale, given(seal.Period{Size: 1, Balances: 1})),
		refusal(seal.ClosePeriod, seal.ErrStale, given(seal.Period{})),
		refusal(seal.ClosePeriod, seal.ErrStale, func(b *bank.Bank) seal.Period {
			defer b.Seal()
			return b.Period()
		}),
		refusal(seal.ClosePeriod, seal.ErrStale, func(b *bank.Bank) seal.Period {
			b.Seal()
			return seal.Period{Size: 1, Balances: 1} // under another key
		}),
		refusal(seal.EraseOpenings, fsm.ErrNotPermitted, given(erasure())),
		refusal(seal.EraseOpenings, seal.ErrNoEntry, given(erasure("vnx_0"))),
		refusal(seal.EraseOpenings, seal.ErrNeeded, func(b *bank.Bank) seal.Erasure { return erasure(b.Seal(), b.Seal()) }),
		refusal(seal.EraseOpenings, seal.ErrUnsealed, func(b *bank.Bank) seal.Erasure {
			pay := payer(b)
			period, meanwhile := b.Period(), pay("")
			bank.By(b, carol, seal.ClosePeriod, period)
			return erasure(meanwhile)
		}),
		refusal(seal.EraseOpenings, ledger.ErrNoHold, given(seal.Erasure{Holds: []string{"hld_0"}})),
		refusal(seal.EraseOpenings, book.ErrNoLedger, given(seal.Erasure{Ledger: "none", Accounts: []string{"ann"}})),
		refusal(seal.EraseOpenings, book.ErrReadOnly, given(seal.Erasure{Ledger: identity.AEVION, Accounts: []string{"fees:KZT"}})),
		refusal(seal.EraseOpenings, book.ErrNoAccount, func(b *bank.Bank) seal.Erasure {
			b.CreateLedger("shop")
			return seal.Erasure{Ledger: "shop", Accounts: []string{"ann"}}
		}),
		beforeEventsAreIndexed(),
		refusal(seal.RotateSalt, fsm.ErrNotPermitted, given(next)),
		refusal(seal.RotateSalt, ledger.ErrUnfounded, given(next)),
		refusal(seal.RotateSalt, seal.ErrSaltUsed, func(b *bank.Bank) seal.NextSalt {
			bank.By(b, carol, seal.RotateSalt, next)
			return next
		}),
	})
}

func verifies(b *bank.Bank) (run *ledgerchain.Run) {
	b.Helper()
	first, _ := ledgerchain.NewSalt([]byte(fsmtest.Secret))
	ring, _ := ledgerchain.NewKeyRing(first, bank.NextSalt)
	b.Read(func(v *store.View) {
		name, _ := ledgerchain.LedgerID(v)
		end, _ := ledgerchain.StateOf(v)
		run = ledgerchain.NewRun(ledgerchain.GenesisHead(name), ring)
		ledgerchain.VerifyRows(v, run, end.Head.Size)
		if err := run.CheckEnd(&end); err != nil || run.Unkeyed() > 0 {
			b.Errorf("%v, %d entries under an unknown salt", err, run.Unkeyed())
		}
	})
	return run
}

func TestTwoOperatorsEraseAnOpeningAndAllElseStays(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	pay := payer(b)
	b.Seal()
	entry, period := pay("to be forgotten"), b.Period()
	pay("while the root is computed")
	bank.By(b, carol, seal.ClosePeriod, period)
	b.Seal()
	stored := func() bool {
		return strings.Contains(strings.Join(b.Dump(), "\n"), hex.EncodeToString([]byte("to be forgotten")))
	}
	bank.By(b, carol, settings.UpdateSettings, settings.Update{By: "carol", Changes: []settings.Change{{Name: "COFFER_DUAL_CONTROL", Text: "1"}}})
	b.As(carol)
	fsmtest.Rejects(b.Machine, seal.RotateSalt, next, fsm.ErrSecondOperator)
	wish, _ := fsmtest.Rejects(b.Machine, seal.EraseOpenings, erasure(entry), fsm.ErrSecondOperator).Detail("approvalId")
	b.Equal(stored(), true)
	bank.By(b, dave, approval.ApproveDanger, approval.Decide{ID: store.ID(wish.Text)})
	b.Reopen(false)
	pay("afterwards")
	b.Equal([]any{verifies(b).Erased(), stored()}, []any{uint64(1), false})
	b.Read(func(v *store.View) {
		erased, _ := ledger.FindEntry(v, entry)
		record := ledger.FactAt(v, ledger.Size(v)-2)
		authors := record.Authors()
		b.Equal(rules.ErasedBy(ledgerchain.RowAt(v, record.Entry.Index).Payload()), []uint64{erased.Entry.Index})
		b.Equal([]any{authors.Source, authors.Maker[:4], authors.Approver[:4], authors.Maker == authors.Approver}, []any{"operator", "opr_", "opr_", false})
	})
	b.CheckInvariants()
}

func TestFinalizingRecordsEarlierErasures(t *testing.T) {
	for _, count := range []int{0, 1, 300} {
		b := bank.New(t, fsmtest.Options{Version: 4})
		pay := payer(b)
		var entries []string
		for range count {
			entries = append(entries, pay(""))
		}
		b.Seal()
		bank.By(b, carol, seal.EraseOpenings, erasure(entries...))
		bank.By(b, carol, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 5})
		b.Read(func(v *store.View) {
			recorded := 0
			for index := range ledger.Size(v) {
				recorded += len(rules.ErasedBy(ledgerchain.RowAt(v, index).Payload()))
			}
			b.Equal([]any{recorded, ledger.FactAt(v, ledger.Size(v)-1).Kind}, []any{count, ledgerchain.KindErasure})
		})
	}
}

func TestAReplayFindsASealOfOtherBalances(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Unchecked: true})
	pay := payer(b)
	period, entry := b.Period(), pay("")
	period.Size++
	bank.By(b, carol, seal.ClosePeriod, period)
	wrong := func(v *store.View) {
		if err := fsmtest.Broken(v, modules.All()); !strings.Contains(fmt.Sprint(err), "entry 2: balances_root_mismatch") {
			t.Errorf("the replay says %v", err)
		}
	}
	b.Read(wrong)
	b.Seal()
	b.Equal(bank.By(b, carol, seal.EraseOpenings, erasure(entry, entry)).Count, int64(1))
	b.Read(wrong)
}

func TestANodeWithoutTheNextSaltStopsAtTheRotation(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	pay := payer(b)
	bank.By(b, carol, seal.RotateSalt, next)
	b.Reopen(true)
	pay("")
	b.Equal(verifies(b).End().SaltID, bank.NextSalt.ID())

	var halted error
	other := bank.New(t, fsmtest.Options{Unchecked: true, Salts: new(ledgerchain.KeyRing), Halt: func(err error) { halted = err }})
	other.Machine.Machine().ApplyBatch(b.History())
	if why := fmt.Sprint(halted); !strings.Contains(why, next.ID) || !strings.Contains(why, "b8291859") {
		t.Errorf("it does not name both salts: %s", why)
	}
	other.Equal(verifies(other).End().Size, uint64(1))
}
