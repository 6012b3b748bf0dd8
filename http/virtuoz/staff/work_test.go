package staff_test

import (
	"strings"
	"testing"
	"time"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/page/pagetest"
)

func TestAnOfficerWorksInABrowser(t *testing.T) {
	h := open(t)
	b, r := h.trades(), pagetest.NewReader(t)
	r.Open(h.URL + root)
	r.SignsIn(h.registers("dana", rbac.Compliance))
	r.Reads("4 decisions wait for you")
	r.Presses("Split…")
	r.Writes("To the buyer, in USD", "3000")
	r.Writes("To the seller, in USD", "5000")
	r.Looks("virtuoz-waiting")
	r.Writes("Note", "Fair\r")
	r.Reads("Another approval is needed")
	for _, page := range []string{"kyc/" + b.buyer.ID, "users/" + b.buyer.ID, "history/escrow/" + b.contract} {
		r.Open(h.URL + root + "/" + page)
		r.Reads("zarina")
		r.Looks("virtuoz-" + strings.Split(page, "/")[0])
	}
	r.Open(h.URL + root + "/reports/" + b.report)
	r.Presses("File or correct…")
	r.Looks("virtuoz-report")
}

// desks are the staff at work on one business.
type desks struct {
	house
	business
	officer, operator, chief *pagetest.Client
}

func TestStaffWorkOffWhatWaits(t *testing.T) {
	h := open(t)
	b := h.trades()
	d := desks{h, b, h.enters(h.registers("dana", rbac.Compliance)), h.enters(h.registers("timur", rbac.Operator)), h.enters(b.admin)}
	d.checkIdentity()
	d.splitDispute()
	d.reviewEntries()
	d.payOut()
	d.comply()
	d.manageUsers()
	d.chief.Get(root).Reads("Nothing waits for you").Lacks("Waiting for another")
}

func (d desks) checkIdentity() {
	page := d.officer.Get(root).Lacks("N1234567").Follows("Open the case").Reads("N1234567", "1990-04-01")
	d.isScan(page.Follows("passport.pdf"))
	if history := page.Follows("All events"); strings.Count(history.Text, "kyc.viewed dana") != 2 {
		d.T.Errorf("two looks are recorded as: %s", history.Text)
	}
	page.Presses("Approve the identity", "expires_at", "2001-01-01").Reads("Not approved").
		Presses("Approve the identity", "expires_at", d.Node.Now().AddDate(1, 0, 0).Format(time.DateOnly)).Reads("0 identity checks")
	page.Presses("Ask the customer", "note", "too late").Reads("Not asked")
}

func (d desks) isScan(file *pagetest.Page) {
	d.T.Helper()
	if file.Body != scan || !strings.HasPrefix(file.Header.Get("Content-Disposition"), "attachment") {
		d.T.Errorf("the file is %q with %v", file.Body, file.Header)
	}
}

func (d desks) splitDispute() {
	page := d.officer.Get(root+"/contracts?status=disputed").Follows("Servers").Reads("Four units fail.", "approval of 2 people")
	d.isScan(page.Follows("photos.pdf"))
	page.Presses("Delete the file").Reads("No evidence has been submitted").
		Presses("Split", "buyer_amount", "3000.01", "seller_amount", "5000", "note", "Fair").Reads("Not resolved", "must add up").
		Presses("Split", "seller_amount", "5.000").Reads("Not resolved", "This is ambiguous: write 5000 if you mean thousands").
		Presses("Split", "seller_amount", "4.999,99").Reads("Another approval is needed", "Proposed: 3,000.01 USD to the buyer").
		Presses("Split", "note", "Again").Reads("Another staff member must decide")
	d.chief.Get(root).Presses("Split", "note", "Agreed").Reads("Paid out 8,000.00 USD").
		Follows("See the contract").Reads("is resolved", "4,999.99 USD to the seller").Lacks("Split…").
		Follows("All events").Reads("escrow.resolved aigul", "Buyer amount: 3000.01")
	d.operator.Get(page.Path).Presses("Compare with its history").Reads("The record matches its event history")
	d.operator.Get(page.Path).Follows("bolat").Reads("14,999.99 USD")
}

func (d desks) reviewEntries() {
	entry, customer := root+"/transactions?id="+d.entry, root+"/users/"+d.buyer.ID
	d.chief.Get(entry).Reads("another staff member must decide").Lacks("Approve…")
	d.officer.Get(entry).Presses("Approve 250.00 USD", "note", "Seen").Reads("Posted.", "zarina +250.00 USD").
		Presses("Flag the", "reason", "fraud", "hold", "true", "note", hostile).Reads("250.00 USD are on hold").Lacks("Clear…")
	d.operator.Get(root).Reads("Flagged: fraud").Presses("Reverse 250.00 USD", "note", "Recalled").Reads("Reversed 250.00 USD")

	form := d.operator.Get(customer)
	for range 2 { // a double click
		form.Presses("Make the entry", "type", "manual_debit", "amount", "0.01", "external_reference", "line 2", "description", "Fee").Reads("1 transaction is waiting")
	}
	d.officer.Get(customer).Reads("5,000.00 USD 0.01 USD")
	d.officer.Get(root).Presses("Approve 0.01 USD", "note", "Seen")
	d.operator.Get(customer).Follows("Their transactions").Follows("Manual debit").
		Presses("Compare with the statement", "external_reference", "line 2", "external_amount", "0,03 USD", "value_date", "2026-01-05").Reads("differs from this transaction by 0.02 USD")
	d.officer.Get(root).Presses("Clear 0.01 USD", "note", "A typing error").Reads("Cleared 0.01 USD")
}

func (d desks) payOut() {
	const iban = "DE89370400440532013000"
	key := d.post(d.buyer, "/auth/mfa/enroll", body{"password": pagetest.Password}, "secret")
	d.post(d.buyer, "/auth/mfa/verify", body{"code": d.appCode(key)}, "")
	d.post(d.buyer, "/wallet/payouts", body{"amount": "1000.00", "currency": "USD", "beneficiary_name": "Zarina", "account": iban, "country": "DE"}, "")
	d.operator.Get(root).Reads(iban, "2 approvals").Presses("Approve 1,000.00", "note", "Seen").Reads("Another approval is needed", "Nothing waits for you")
	d.officer.Get(root).Reads("Approved by timur").Presses("Approve 1,000.00", "note", "Seen").Reads("Approved 1,000.00 USD").
		Follows("1,000.00").Reads("Timeline", "Requested by zarina", "Approved by dana")
}

func (d desks) comply() {
	before := d.officer.Get(root + "/travel-rule/" + d.transfer).Lacks("Accept…")
	before.Presses("Save the transfer", "beneficiary.name", "Zarina", "beneficiary.account", "b-2").Reads("Zarina b-2", hostile).
		Presses("Accept the transfer").Reads("This transfer is accepted")
	before.Presses("Reject the transfer", "note", "Unseen").Reads("somebody may have changed the object")
	d.officer.Get(root+"/travel-rule").Presses("Add the transfer", "amount", "1").Reads("2 transfers").
		Follows("Waiting for you").Presses("Reject the transfer", "note", "No names").Reads("Rejected the transfer")

	d.officer.Get(root+"/reports").Reads("overdue").Follows("SAR for US").Presses("Save the report", "status", "filed", "reference", "BSA-7").Reads("1 report").
		Follows("SAR for US").Reads("Filed. Written by dana", "BSA-7", "Layering. "+hostile, "4 February 2020", d.entry).Follows(d.report).Reads("Superseded by")
	own := d.officer.Get(root+"/reports?user="+d.admin.ID).Presses("Save the report", "jurisdiction", "EU", "narrative", "An insider").Follows("SAR for EU")
	d.chief.Get(own.Path).Reads("There is no such page").Follows("Reports").Lacks("SAR for EU")
}

func (d desks) manageUsers() {
	d.officer.Get(root+"/users?q=zar").Reads("1 user").Follows("zarina").
		Presses("Reset the second factor", "reason", "Lost").Reads("Second factor Off").
		Presses("Suspend the account", "reason", "Fraud").Reads("Customer. Suspended.").
		Presses("Restore the account", "reason", "Cleared").Reads("Customer. Active.")
	second, user := d.enters(d.registers("saule", rbac.Admin)), root+"/users/"+d.registers("marat", rbac.Customer).ID
	for _, answer := range [][2]string{{"Keep the role", "Customer."}, {"Give the role support", "Support."}} {
		d.chief.Get(user).Presses("Give the role", "role", rbac.Support, "reason", "Hired").Reads("Another approval is needed")
		second.Get(root).Presses(answer[0], "reason", "Asked").Reads("Nothing waits for you")
		second.Get(user).Reads(answer[1] + " Active.")
	}
	second.Get(user).Presses("Close the account", "reason", "Left").Presses("Erase the account", "reason", "Asked").Reads("Erased.").Lacks("marat")
}
