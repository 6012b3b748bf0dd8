package staff_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/page/pagetest"
)

func TestSupportWorksOffALateTicket(t *testing.T) {
	h := open(t)
	zarina := h.joins("zarina", rbac.Customer)
	id := h.post(zarina, "/helpdesk/tickets", body{"subject": "No payout " + hostile, "body": "Where is it?\n" + hostile}, "ticket_id")
	h.Clock.Advance(time.Hour) // Now an urgent ticket is late.
	sam := h.registers("sam", rbac.Support)
	c := h.enters(sam)
	page := c.Get(root).Follows("Tickets").Reads("1 ticket").Lacks("Late since").Follows("#1").Reads("Where is it? "+hostile).
		Presses("Save the note", "body", "Ask the bank", "priority", "urgent", "assignee_user_id", sam.ID).Reads("Internal note Ask the bank", "Assigned to sam", "First reply Late").
		Presses("Add the link", "id", zarina.ID).Reads("Not linked").
		Presses("Add the link", "type", "user", "label", "Her account").Reads("Her account")
	h.post(h.joins("bolat", rbac.Customer), "/helpdesk/tickets", body{"subject": "Fees", "body": "How much?"}, "")
	page.Follows(zarina.ID).Follows("Their tickets").Reads("1 ticket of zarina")
	c.Get(root+"/tickets?assignee="+sam.ID).Reads("1 ticket", "Late since")
	h.enters(h.registers("audrey", rbac.Auditor)).Get(root + "/tickets/" + id).Reads("Ask the bank").Lacks("Answer…").Follows("All events").Reads("ticket.noted sam")
	h.enters(h.registers("ed", rbac.Editor)).Get(root + "/tickets/" + id).Lacks("No payout")
	page.Presses("Send the answer", "body", "It has arrived.", "status", "solved").Reads("Solved. Asked by zarina", "Resolution Met")

	t.Run("in a browser", func(t *testing.T) {
		r := pagetest.NewReader(t)
		r.Open(h.URL + root + "/tickets")
		r.SignsIn(sam)
		r.Reads("2 tickets")
		r.Looks("virtuoz-tickets")
		r.Open(h.URL + root + "/tickets/" + id)
		r.Presses("Note or assign…")
		r.Looks("virtuoz-ticket")
	})
}

func TestATicketLinksToMoneyUnseenByItsRequester(t *testing.T) {
	c := openCustodian(t)
	c.receives(1, 3)
	admin, seller := c.joins("aigul", rbac.Admin), c.joins("bolat", rbac.Customer)
	ticket := "/tickets/" + c.post(c.customer, "/helpdesk/tickets", body{"subject": "Money", "body": "Where is it?"}, "ticket_id")
	officer := c.enters(c.officer)
	for kind, id := range map[string]string{
		"withdrawal": c.withdraws("0.01"),
		"escrow":     c.post(c.customer, "/escrow", body{"title": "Servers", "description": "Four", "amount": "80.00", "currency": "USD", "counterparty_email": seller.Email}, "escrow_id"),
		"transaction": c.post(admin, "/admin/transactions", body{
			"type": "manual_credit", "user_id": c.customer.ID, "amount": "2.00", "currency": "USD", "external_reference": "line 1", "description": "Late",
		}, "tx_id"),
	} {
		officer.Get(root+ticket).Presses("Add the link", "type", kind, "id", seller.ID).Reads("Not linked")
		if page := officer.Get(root+ticket).Presses("Add the link", "type", kind, "id", id).Follows(id); page.Status != http.StatusOK {
			t.Errorf("the link to a %s answers %d", kind, page.Status)
		}
		if own := c.Send(http.MethodGet, c.customer, "/api/v1/helpdesk"+ticket, nil); strings.Contains(string(own), id) {
			t.Errorf("the requester reads %s", own)
		}
	}
}
