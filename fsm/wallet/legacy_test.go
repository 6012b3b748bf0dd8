package wallet_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
)

func finalize(b *bank.Bank) { bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7}) }

func TestAtLevel5AnOperationWithoutACapOfItsOwnHasNone(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	b.Set(settings.LegacyGuardLevel.Name, "5")
	b.Register("ann@example.org")
	withdrawal := wallet.Payment{Wallet: b.Open("KZT", "", 30_000_000), Amount: 10_000_001}
	fsmtest.Must(b.Machine, wallet.WithdrawFunds, withdrawal)
	finalize(b)
	_ = fsmtest.Rejects(b.Machine, wallet.WithdrawFunds, withdrawal, wallet.ErrAboveCap)
}
