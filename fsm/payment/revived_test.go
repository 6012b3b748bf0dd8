package payment_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

const lostReference = "RF18123456789"

func revivalRefusals() []bank.Refusal {
	decide := func(code string, epoch uint32, prepare func(*counter)) bank.Refusal {
		return bank.On(payment.DecideRevived.Name, code, func(b *bank.Bank) error {
			c := open(b, true)
			c.restored(2)
			prepare(c)
			return bank.Submit(b, payment.DecideRevived, payment.Revival{Tenant: identity.AEVION, Epoch: epoch})
		})
	}
	enter := func(code string, change func(*counter, *payment.WalletReference)) bank.Refusal {
		return bank.On(payment.EnterReference.Name, code, func(b *bank.Bank) error {
			c := open(b, true)
			c.As(operator)
			lost := payment.WalletReference{Tenant: identity.AEVION, Wallet: c.wallet, Reference: lostReference}
			change(c, &lost)
			return bank.Submit(b, payment.EnterReference, lost)
		})
	}
	return append(reopeningRefusals(),
		decide("not_permitted", 2, func(c *counter) { c.As(c.admin) }),
		decide("not_restored", 1, func(*counter) {}),
		decide("exports_paused", 2, func(*counter) {}),
		decide("invalid_state_transition", 2, func(c *counter) { fsmtest.Must(c.Machine, payment.ResumeExports, sentAs(1)) }),
		enter("not_permitted", func(c *counter, _ *payment.WalletReference) { c.As(c.ann) }),
		enter("line_payee_not_found", func(_ *counter, s *payment.WalletReference) { s.Wallet = "wal_0" }),
		enter("bank_reference_refused", func(_ *counter, s *payment.WalletReference) { s.Reference = "RF19123456789" }),
		bank.On(payment.ClearLine.Name, "recall_must_be_booked", func(b *bank.Bank) error {
			return bank.Submit(b, payment.ClearLine, payment.Clear{Tenant: identity.AEVION, ID: open(b, true).recall(), As: payment.AsDismissed})
		}),
		bank.On(payment.EndUnmatched.Name, "recall_must_be_booked", func(b *bank.Bank) error {
			return bank.Submit(b, payment.EndUnmatched, payment.Ending{ID: open(b, true).recall()})
		}),
	)
}

// recall imports one with Ann's reference, and hands over to the administrator.
func (c *counter) recall() store.ID {
	to := bank.By(c.Bank, c.ann, payment.GiveReference, payment.OfWallet{Wallet: c.wallet})
	c.As(c.admin)
	c.ImportLine(payment.Line{Day: payment.DayOf(c.Clock), Amount: -5, Currency: "KZT", Reversal: true}, payment.Receipt{External: "R", Reference: to.Reference})
	return (&clearingDesk{Bank: c.Bank, tenant: identity.AEVION}).line("R").ID
}

func TestARevivedPayoutWaitsForAPerson(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	sent, cancelled, wanted := c.approved(1), c.approved(2), c.approved(3)
	c.restored(2)
	fsmtest.Must(c.Machine, payment.ResumeExports, sentAs(1, sent))
	_ = fsmtest.Rejects(c.Machine, payment.ExportPayouts, exportAll, payment.ErrNothingApproved)
	c.Equal(c.alarms(), []string{"payout_restored aevion"})

	_ = fsmtest.Rejects(c.Machine, payment.DecideRevived, payment.Revival{Tenant: identity.AEVION, Epoch: 2, Payout: sent, Cancel: true}, payment.ErrPayoutState)
	fsmtest.Must(c.Machine, payment.DecideRevived, payment.Revival{Tenant: identity.AEVION, Epoch: 2, Payout: cancelled, Cancel: true})
	c.Equal(fsmtest.Must(c.Machine, payment.DecideRevived, payment.Revival{Tenant: identity.AEVION, Epoch: 2}), int64(1))
	fsmtest.Must(c.Machine, payment.ExportPayouts, exportAll)
	c.Equal([]any{c.status(cancelled), c.status(wanted), len(c.alarms())}, []any{payment.Failed, payment.Submitted, 0})
}

func TestOperatorsEnterALostReferenceOfAWalletOrACustomer(t *testing.T) {
	for _, tenant := range []string{identity.AEVION, identity.VirtuOZ} {
		d := openClearing(bank.New(t, fsmtest.Options{}), tenant)
		bank.By(d.Bank, bank.Root, payment.EnterReference, payment.WalletReference{Tenant: tenant, Wallet: d.to, Reference: lostReference})
		credit := d.states(payment.Receipt{External: "in", Amount: 700, Currency: "USD", Reference: lostReference})
		d.Equal(d.Balance(d.payment(credit.Payment).Wallet), ledger.Amount(700))
	}
}

func TestARecallRaisesAnAlarmUntilItIsBooked(t *testing.T) {
	c := open(bank.New(t, fsmtest.Options{}), true)
	recall := c.recall()
	c.Equal(c.alarms(), []string{"recall_waits aevion"})
	fsmtest.Must(c.Machine, payment.ClearLine, payment.Clear{Tenant: identity.AEVION, ID: recall, As: payment.AsCharge})
	c.Equal(len(c.alarms()), 0)
}
