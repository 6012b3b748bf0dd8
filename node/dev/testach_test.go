package dev_test

import (
	"testing"

	"coffer/http/ledger/client"
)

func TestTheBankInTheUSReturnsAndCorrectsPayouts(t *testing.T) {
	l, ctx := newSite(t).newLedger("shop", "America/New_York"), t.Context()
	l.open("bank", "ann", "USD")
	must(l.BindUSBank(ctx, "bank"))
	l.payIn("ann", 10000)
	payee := client.Payee{Name: "Bob", AccountNumber: "7700123", BankCode: "987654320", AccountType: "savings", HolderType: "business"}
	order := func(reference string, speed client.Speed) (client.Payout, error) {
		return l.OrderPayout(ctx, client.NewPayout{Reference: reference, Debit: "ann", Amount: 1000, Payee: payee, Speed: speed})
	}
	first, second := must(order("1", "same_day")), must(order("2", ""))
	equal(t, [2]client.Speed{first.Speed, second.Speed}, [2]client.Speed{client.SameDay, client.Standard})
	equal(t, first.Payee, payee)
	refused(t, errorOf(order("1", "standard")), "reference_conflict", "")
	refused(t, errorOf(order("3", "instant")), "invalid_request", "must be in euros")
	refused(t, errorOf(l.CorrectPayout(ctx, first.ID, client.Correction{AccountNumber: "9"})), "test_bank_refuses", "no NACHA file")

	equal(t, must(l.SettlePayout(ctx, first.ID)).TraceNumber, "123456780000001")
	refused(t, errorOf(l.ReturnPayout(ctx, first.ID, "AC04")), "invalid_request", "such as R03")
	returned := must(l.ReturnPayout(ctx, first.ID, "R03"))
	equal(t, returned.Status+" "+returned.BankReason, "returned R03")
	failed := must(l.RejectPayout(ctx, second.ID, ""))
	equal(t, failed.Status+" "+failed.Reason, "failed R02 Account Closed")
	l.expectBank("", 10000)
	equal(t, must(l.Reconciliation(ctx, "")).Items[0].Unmatched, 0)

	corrected := must(l.CorrectPayout(ctx, first.ID, client.Correction{AccountNumber: "7700999", AccountType: "checking"}))
	equal(t, corrected.Correction, client.Correction{Code: "C06", AccountNumber: "7700999", AccountType: "checking"})
	refused(t, errorOf(order("3", "")), "payee_corrected", "")
	equal(t, must(order("2", "")).ID, second.ID)
	payee.AccountNumber, payee.AccountType = "7700999", "checking"
	equal(t, must(order("3", "")).Status, "approved")
	payee.BankCode = "987654321"
	refused(t, errorOf(order("4", "")), "invalid_request", "routing number")
}

func TestTheBankInEuropePaysInstantPayouts(t *testing.T) {
	l, ctx := newSite(t).newShop("shop"), t.Context()
	order := client.NewPayout{Reference: "1", Debit: "ann", Amount: 1000, Payee: client.Payee{Name: "Ann", IBAN: "DE02120300000000202051"}, Speed: "same_day"}
	refused(t, errorOf(l.OrderPayout(ctx, order)), "invalid_request", "ACH pays only US dollars")
	order.Speed = "instant"
	paid := must(l.SettlePayout(ctx, must(l.OrderPayout(ctx, order)).ID))
	equal(t, paid.Status+" "+string(paid.Speed), "settled instant")
	refused(t, errorOf(l.BindUSBank(ctx, "bank")), "test_bank_refuses", "IBAN")
}

func TestTheBankInTheUSSettlesAndReturnsPayoutsFromPersonToPerson(t *testing.T) {
	l, ctx := newSite(t).newLedger("shop", "America/New_York"), t.Context()
	l.open("bank", "ann", "USD")
	must(l.BindUSBank(ctx, "bank"))
	l.payIn("ann", 10000)
	settle := func(reference string) client.Payout {
		order := client.NewPayout{
			Reference: reference, Debit: "ann", Amount: 1000, Payer: client.Payer{Name: "Annika Vorlane-Example"},
			Payee: client.Payee{Name: "Bob", AccountNumber: "7700123", BankCode: "987654320"},
		}
		return must(l.SettlePayout(ctx, must(l.OrderPayout(ctx, order)).ID))
	}
	first, second := settle("1"), settle("2") // Their entries differ only in the trace number and the addenda.
	equal(t, first.Status+" "+second.Status, "settled settled")
	l.expectBank("", 8000)

	for i, payout := range []client.Payout{second, first} {
		returned := must(l.ReturnPayout(ctx, payout.ID, "R03"))
		equal(t, returned.Status+" "+returned.BankReason, "returned R03")
		equal(t, must(l.Reconciliation(ctx, "")).Items[0].Unmatched, 0)
		if i == 0 {
			l.expectBank("", 9000)
		}
	}
	l.expectBank("", 10000)
}
