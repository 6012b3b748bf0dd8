package unclaimed_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
)

func TestAtLevel4AFreezeDoesNotHoldUnclaimedMoney(t *testing.T) {
	for _, isFinalized := range []bool{false, true} {
		o := officeOf(bank.New(t, fsmtest.Options{Version: 6}), identity.AEVION)
		o.Set(settings.LegacyGuardLevel.Name, "4")
		o.Register("ann@example.org")
		freeze := wallet.Freeze{ID: o.Open("KZT", "", 900), Reason: "sealed"}
		fsmtest.Must(o.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
		o.goLive()
		bank.By(o.Bank, o.first, wallet.UnfreezeWallet, freeze)
		bank.By(o.Bank, o.first, wallet.FreezeWallet, freeze)
		p := bank.By(o.Bank, o.first, payment.PayUnclaimed, payment.Claim{Wallet: freeze.ID, Method: "card", Destination: "sealed"})
		bank.By(o.Bank, o.second, payment.ApprovePayout, payment.Review{ID: p.ID})
		if isFinalized {
			bank.By(o.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7})
			o.exportsNothing()
			bank.By(o.Bank, o.first, wallet.UnfreezeWallet, freeze)
		}
		o.Equal(bank.By(o.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: identity.AEVION}).Count, int64(1))
	}
}
