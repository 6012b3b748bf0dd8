package staff_test

import (
	"testing"
	"time"
)

func TestAListedOriginatorStopsTheCustomerUntilEachRecordIsCleared(t *testing.T) {
	c := openScreened(t)
	officer := c.enters(c.officer)
	page := root + "/withdrawals/" + c.withdraws("0.001")
	c.amendsLatestTransfer(body{"originator": body{"name": "Paul Payer", "account": "a-1"}})
	officer.Get(page).Reads("Sign…")
	c.amendsLatestTransfer(body{"originator": body{"name": "Temur Vorlane", "account": "a-1"}})
	c.Clock.Advance(time.Second)
	c.receives(2, 3)
	c.amendsLatestTransfer(body{"originator": body{"name": "Temur Vorlane", "account": "a-2"}})
	for range 2 {
		officer.Get(page).Lacks("Sign…")
		officer.Get(root+"/cases?status=open").Follows("Travel Rule record of zarina").
			Reads("No money can leave", "Temur Vorlane", "0.50000000 BTC").Lacks("Reject…").Presses("Clear as a false alarm", "reason", "A namesake")
	}
	c.amendsLatestTransfer(body{"status": "accepted"})
	officer.Get(page).Reads("Sign…")
}

func TestTheReportOfADepositsRecordHasItsOriginator(t *testing.T) {
	c := openScreened(t)
	c.amendsLatestTransfer(body{"originator": body{"name": "Temur Vorlane", "account": "a-1"}})
	c.reportsCase("Travel Rule record of zarina", "Block under sanctions", "Temur Vorlane", 2)
}

func TestTheRecordOfAnEndedWithdrawalIsScreened(t *testing.T) {
	c := openScreened(t)
	c.withdraws("0.1")
	c.amendsLatestTransfer(body{"status": "rejected", "beneficiary": body{"name": "Temur Vorlane", "account": outside}})
	c.reportsCase("Travel Rule record of zarina", "Block under sanctions", "Temur Vorlane", 2)
}

func TestARecordThatAnOfficerHasMadeIsScreened(t *testing.T) {
	c := openScreened(t)
	c.addsTransfer(c.officer, "incoming", body{"originator": body{"name": "Temur Vorlane", "account": "a-1"}})
	c.reportsCase("Travel Rule record of VirtuOZ", "Block under sanctions", "Temur Vorlane", 1)
}
