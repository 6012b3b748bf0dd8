package custody_test

import (
	"fmt"
	"testing"

	"coffer/fsm/custody"
	"coffer/fsm/custody/address"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/settings"
)

// BenchmarkObservation is P18: the time to credit a deposit, by the number of watched addresses.
// Run it with -benchtime 20000x, so that each size books as many. Deriving a million takes minutes.
func BenchmarkObservation(b *testing.B) {
	for _, watched := range []uint32{1_000, 10_000, 1_000_000} {
		b.Run(fmt.Sprint(watched, "_addresses"), func(b *testing.B) {
			m := bank.New(b, fsmtest.Options{Unchecked: true, Version: 6})
			owned := watchAddresses(m, watched)
			m.Reopen(true) // they are read from the file
			for i := 0; b.Loop(); i++ {
				done := bank.By(m, custody.Machine, custody.Ingest, custody.Observation{
					Type: custody.TransferIn, Network: address.Bitcoin, At: m.Clock, TxID: fmt.Sprintf("%064x", i),
					Asset: "BTC", Address: owned[i%len(owned)], Amount: "1000", Confirmations: 3,
				})
				if !done.Applied || done.Deposit.Status() != custody.Credited || done.NextIndex != watched {
					b.Fatalf("among %d addresses: %+v", watched, done)
				}
			}
		})
	}
}

// watchAddresses returns those of 1,000 customers. The others are derived between them,
// 1,000 for each epoch, as after a restore.
func watchAddresses(m *bank.Bank, watched uint32) (owned []string) {
	const customers, perEpoch = 1_000, 1_000
	m.Set(settings.LegacyBranchAfterRestore.Name, "0") // All addresses come from the first branch.
	operator := m.Staff("operator", rbac.Operator)
	for i := range uint32(customers) {
		order := custody.Allocation{User: m.Join(fmt.Sprint("customer ", i)), Asset: "BTC", Network: address.Bitcoin, Epoch: min(i+1, watched/perEpoch)}
		owned = append(owned, bank.By(m, operator, custody.Allocate, order).Address.Text)
	}
	finalize(m)
	return owned
}
