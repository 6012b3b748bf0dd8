package funds_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

func finalize(b *bank.Bank) { bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7}) }

func atVersion(t *testing.T, version uint32) *fixture {
	return newFixture(bank.New(t, fsmtest.Options{Version: version}, later))
}

func TestAtLevel4AnEntryIsApprovedAlthoughADepositHasDoneTheSame(t *testing.T) {
	f := atVersion(t, 6)
	f.Set(settings.LegacyGuardLevel.Name, "4")
	first, second := f.enter(10, "A", ""), f.enter(10, "B", "")
	f.state(payment.Receipt{External: "C", Amount: 10, Reference: f.reference()})
	f.resolve(first, funds.Approve)

	finalize(f.Bank)
	f.cannot(second, funds.Approve)
	f.resolve(second, funds.Decline)
	f.has(1020, 0)
}

func TestAtLevel4ALineIsTakenFromACustomerAfterAManualDebit(t *testing.T) {
	for isFinalized, want := range map[bool]error{false: nil, true: wallet.ErrRefConflict} {
		f := atVersion(t, 6)
		f.Set(settings.LegacyGuardLevel.Name, "4")
		f.resolve(f.enter(-10, "D", ""), funds.Approve)
		f.state(payment.Receipt{External: "D", Amount: 10, Debit: true})
		if isFinalized {
			finalize(f.Bank)
		}
		var line payment.Unmatched
		f.Read(func(v *store.View) { line, _ = payment.FindUnmatched(v, identity.VirtuOZ, payment.Bank, "D") })
		_, roles := payment.Clearers(identity.VirtuOZ)
		f.As(f.Staff("dana", roles[0]))
		f.Equal(bank.Submit(f.Bank, payment.ClearLine, payment.Clear{Tenant: identity.VirtuOZ, ID: line.ID, As: payment.AsDebit, To: f.user}), want)
	}
}

func TestAnEntryCanBeWithdrawnFromVersion5On(t *testing.T) {
	for version, want := range map[uint32]bool{4: false, 5: true} {
		f := atVersion(t, version)
		id := f.enter(10, "A", "")
		f.Read(func(v *store.View) {
			entry, _ := funds.Get(v, id)
			f.Equal(entry.Allows(v, funds.Withdraw, f.Clock), want)
		})
	}
}

func TestADepositRemembersWhoGotItOutOfSuspenseFromVersion5On(t *testing.T) {
	for version, portions := range map[uint32]int{4: 0, 5: 1} {
		f := atVersion(t, version)
		deposit := f.state(payment.Receipt{External: "stray", Amount: 10}).Payment
		f.resolve(f.enter(10, "A", f.waiting()[0].ID), funds.Approve)
		f.Read(func(v *store.View) {
			p, _ := payment.Get(v, identity.VirtuOZ, deposit)
			f.Equal(len(p.In.Assigned), portions)
		})
	}
}
