package safeguarding_test

import (
	"testing"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
)

func TestTheMoneyOfABlockedPayoutIsStillOwed(t *testing.T) {
	d := funded(t)
	transfer := wallet.Transfer{From: d.wallet, Amount: 1000, Booking: bank.Withdrawals}
	p := bank.By(d.Bank, d.ann, payment.RequestPayout, payment.Payout{Method: "card", Destination: "sealed", Transfer: transfer}).Payment
	d.Stop(p.Ref())
	d.Decide(p.ID, screening.Block)
	d.wants(quiet)
}

func TestABlockedCreditIsOwedBeforeAndAfterItsRelease(t *testing.T) {
	d := funded(t)
	d.ImportList()
	d.books(1, 500, payment.Receipt{External: "listed", Reference: d.reference})
	d.state(1)
	id := d.line("listed")
	d.Stop(d.Subject(id).Ref)
	waiting, owed := figures{10_500, 10_000, 0, 500}, figures{10_500, 10_500}
	d.wants(waiting)
	d.on(2)
	d.Decide(id, screening.Block)
	d.state(2)
	d.wants(figures{10_500, 10_000, 0, 0, 500}, owed)
	d.on(3)
	d.Decide(id, screening.Release)
	d.state(3)
	d.wants(figures{10_500, 10_000, 0, 0, 500}, owed, owed)
}
