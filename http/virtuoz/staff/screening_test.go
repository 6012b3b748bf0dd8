package staff_test

import (
	"testing"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/console/consoletest"
)

func TestAHeldWithdrawalIsNeitherSignedNorRolledBack(t *testing.T) {
	c := openCustodian(t)
	consoletest.ImportList(c.Bank, "own", "stop", "1,company,Brindlewick Shipping,,"+outside)
	c.receives(1, 3)
	page := root + "/withdrawals/" + c.withdraws("0.001")
	operator, officer := c.enters(c.registers("timur", rbac.Operator)), c.enters(c.officer)

	operator.Get(root).Reads("Nothing waits for you").Lacks("Case")
	operator.Get(page).Reads("Sanctions screening has not cleared this item yet").Lacks("Sign…", "Roll back…", "Brindlewick")
	decision := officer.Get(root+"/cases").Follows("Payout of zarina").Reads("0.00100000 BTC", "Crypto address "+outside, "Brindlewick Shipping")
	decision.Follows(page[len(root+"/withdrawals/"):]).Reads("This withdrawal is waiting")
	decision.Presses("Clear as a false alarm", "reason", "The list is wrong").Reads("Cleared")
	operator.Get(page).Reads("Roll back…").Lacks("screening")
}

func TestAHeldPayoutIsNeitherApprovedNorDeclined(t *testing.T) {
	c := openCustodian(t)
	consoletest.ImportList(c.Bank, "own", "stop", "1,company,Brindlewick Shipping,,")
	operator, officer := c.enters(c.registers("timur", rbac.Operator)), c.enters(c.officer)
	operator.Get(root+"/users/"+c.customer.ID).
		Presses("Make the entry", "amount", "2000", "currency", "USD", "external_reference", "line 1", "description", "Salary")
	officer.Get(root).Presses("Approve 2,000.00", "note", "Seen")
	c.post(c.customer, "/wallet/payouts", body{
		"amount": "1000.00", "currency": "USD", "beneficiary_name": "Brindlewick Shipping", "account": "DE89370400440532013000", "country": "DE",
	}, "")

	page := operator.Get(root).Reads("Nothing waits for you").Follows("Bank payout").Reads("Sanctions screening has not cleared this item yet").Lacks("Approve…", "Decline…")
	officer.Get(root).Reads("1 decision waits", "Case: Payout of zarina", "1,000.00 USD").Follows("Open the case").
		Presses("Clear as a false alarm", "reason", "Another company")
	operator.Get(page.Path).Reads("Approve…").Lacks("screening")
}
