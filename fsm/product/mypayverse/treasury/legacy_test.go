package treasury_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/fsm/settings"
)

func TestAtLevel4UnclaimedTokensArePaidWithoutASecondPerson(t *testing.T) {
	f := bank.New(t, fsmtest.Options{Version: 6}).NewFirm(true)
	f.Set(settings.LegacyGuardLevel.Name, "4")
	administrator := f.Actor
	payer, _ := f.Hires("pat", access.Payer)
	f.Suspend(payer, true)
	remark := func() string { return bank.By(f.Bank, administrator, treasury.Pay, f.Order("1")).Transaction.Remark }
	f.Equal(remark(), "")

	bank.By(f.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7})
	f.Equal(remark(), hotwallet.UnclaimedRemark)
}
