package bank_test

import (
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
)

func TestTwoPeopleSplitASumIntoThePayoutsOfItsBatch(t *testing.T) {
	o := consoletest.OpenOffice(t)
	dana, timur := o.Enters(o.Dana), o.Enters(o.Timur)
	consoletest.BankStates(o.Bank, identity.AEVION, "GIFT,700,KZT,for nobody")
	dana.Get(consoletest.WaitingPath).Presses("Return 7.00 KZT", "name", "Ann Example", "account", payerIBAN, "bic", "COBADEFFXXX",
		"address.town", "Berlin", "address.country", "DE")
	timur.Get(consoletest.WaitingPath).Presses("Return 7.00 KZT")
	exported(o.Bank, identity.AEVION)
	batch := "AEVION-" + o.Clock.Now().UTC().Format("20060102") + "-1"
	consoletest.BankStates(o.Bank, identity.AEVION, "B-77,-1005,KZT,bulk order")

	dana.Get(consoletest.WaitingPath).
		Presses("Split 10.05 KZT", "payouts", "2").Reads("Not cleared", `the batch "2", in which no payout awaits a debit`).
		Presses("Split 10.05 KZT", "payouts", "AEVION-20260302-1").Reads("Not cleared", "payout_awaits_no_debit").
		Presses("Split 10.05 KZT", "payouts", "1", "amounts", "three").Reads("Not cleared", `"three", which must be an amount`).
		Presses("Split 10.05 KZT", "payouts", "1", "amounts", "4.00").Reads("Not cleared", "may not exceed the line").
		Presses("Split 10.05 KZT", "payouts", batch, "amounts", "3.00\r\n").Reads("A second person has to agree")
	timur.Get(consoletest.WaitingPath).Reads("Settles 7.00 KZT of batch 1", "Waits on its own 3.00 KZT", "Waits on its own 0.05 KZT").
		Presses("Split 10.05 KZT").Reads("Unmatched debit B-77#2", "Unmatched debit B-77#3")
}
