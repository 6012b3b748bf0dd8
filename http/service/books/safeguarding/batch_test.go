package safeguarding_test

import (
	"testing"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/store"
)

func TestABatchThatIsSettledByHandAgreesWithItsClosedSum(t *testing.T) {
	for _, references := range [][]string{{"hand-1", "hand-2"}, {"sum", "hand-2"}} {
		d := funded(t)
		var ids []store.ID
		for range references {
			transfer := wallet.Transfer{From: d.wallet, Amount: 1000, Booking: bank.Withdrawals}
			id := bank.By(d.Bank, d.ann, payment.RequestPayout, payment.Payout{Method: "card", Destination: "sealed", Transfer: transfer}).Payment.ID
			bank.By(d.Bank, d.admin, payment.ApprovePayout, payment.Review{ID: id})
			ids = append(ids, id)
		}
		bank.By(d.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: d.api})
		d.books(2, -2000, payment.Receipt{External: "sum"})
		d.on(3)
		d.state(3)
		for i, id := range ids {
			d.outcome(payment.Outcome{Payout: id, External: references[i]})
		}
		d.dismiss("sum")
		d.wantsOn(2, figures{8000, 10_000, 0, 0, -2000})
		d.wantsOn(3, figures{8000, 7998, 2})
	}
}
