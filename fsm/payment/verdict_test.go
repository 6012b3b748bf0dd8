package payment_test

import (
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
)

func verdictRefusals() []bank.Refusal {
	record := func(b *bank.Bank, rows ...payment.Verdict) error {
		return bank.Submit(b, payment.RecordVerdicts, payment.Verdicts{Tenant: identity.AEVION, Rows: rows})
	}
	return []bank.Refusal{
		bank.On(payment.RecordVerdicts.Name, "not_permitted", func(b *bank.Bank) error { return record(b) }),
		bank.On(payment.RecordVerdicts.Name, "payout_not_found", func(b *bank.Bank) error {
			b.As(operator)
			return record(b, payment.Verdict{Payout: "po_0", Finding: payment.Accepted})
		}),
		bank.On(payment.RecordVerdicts.Name, "payment_ref_conflict", func(b *bank.Bank) error {
			c := open(b, true)
			first, second := c.request(1), c.request(1)
			bank.By(b, c.admin, payment.ApprovePayout, payment.Review{ID: first})
			bank.By(b, c.admin, payment.ApprovePayout, payment.Review{ID: second})
			c.As(operator)
			fsmtest.Must(c.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.AEVION})
			return record(b, payment.Verdict{Payout: first, Finding: payment.Rejected, External: "one"},
				payment.Verdict{Payout: second, Finding: payment.Rejected, External: "one"})
		}),
	}
}
