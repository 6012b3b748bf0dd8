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
		Presses("Match 10.05 KZT", "ids", "2").Reads("Not cleared", `"2", which is not a known transaction or payout`).
		Presses("Match 10.05 KZT", "ids", "AEVION-20260302-1").Reads("Not cleared", "not a known transaction or payout").
		Presses("Match 10.05 KZT", "ids", "1", "further", "three").Reads("Not cleared", `"three", which must be an amount`).
		Presses("Match 10.05 KZT", "ids", "1", "further", "4.00").Reads("Not cleared", "must not exceed the line’s amount").
		Presses("Match 10.05 KZT", "ids", batch, "further", "3.00\r\n").Reads("A second person must approve this")
	timur.Get(consoletest.WaitingPath).Reads("submitted → settled", "B-77#2 Amount: 3.00 KZT", "B-77#3 Amount: 0.05 KZT").
		Presses("Match 7.00 KZT").Reads("Unmatched debit B-77#2", "Unmatched debit B-77#3")
}
