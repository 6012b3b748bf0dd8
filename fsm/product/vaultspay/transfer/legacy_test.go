package transfer_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/transfer"
)

func TestVersion1LetsNoTreasuryTakeOverFromADeletedHolder(t *testing.T) {
	f := newFixture(bank.New(t, fsmtest.Options{Version: 1}), "Ann")
	back := f.comesBackToClosed()
	fsmtest.Must(f.Machine, holder.Delete, holder.Deletion{Holder: f.ann.Holder})
	back()
	order := transfer.Order{Sender: f.ann.Number, Receiver: f.Account(0, "AED").Number, Amount: 110}
	f.Equal(bank.Submit(f.Bank, transfer.Send, order), error(holder.ErrNotActive))
	bank.By(f.Bank, operator, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7})
	fsmtest.Must(f.Machine, transfer.Send, order)
}
