package staff_test

import (
	"net/http"
	"testing"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/page/pagetest"
)

func TestACustomerReadsHelpAndWritesToSupport(t *testing.T) {
	h := open(t, "COFFER_SURFACES", "virtuoz")
	r := pagetest.NewReader(t)
	editor, operator, support := h.joins("edith", rbac.Editor), h.joins("olga", rbac.Operator), h.joins("sam", rbac.Support)
	ann := h.registers("ann", rbac.Customer)
	text := body{"title": "Fees " + hostile, "category": "Money", "excerpt": "What it costs", "body": "## Escrow\n\nIt is **free**.<script>steal()</script>\n\n* one\n* two"}
	for _, slug := range []string{"fees", "draft"} {
		h.post(editor, "/admin/cms/help/draft", body{"slug": slug, "locale": "en", "content": text}, "")
	}
	h.post(editor, "/admin/cms/help/transition", body{"slug": "fees", "locale": "en", "version": 1, "action": "submit"}, "")
	h.post(operator, "/admin/cms/help/transition", body{"slug": "fees", "locale": "en", "version": 1, "action": "approve"}, "")
	h.post(operator, "/admin/cms/help/publish", body{"slug": "fees", "locale": "en", "version": 1}, "")
	if missing := h.Stranger().Get("/help/draft").Reads("There is no such article"); missing.Status != http.StatusNotFound {
		t.Errorf("an article that is not published answers %d", missing.Status)
	}

	r.Open(h.URL + "/help")
	r.Reads("Money", "What it costs", "Sign in to ask")
	r.Looks("help")
	r.Presses("Fees " + hostile)
	r.Reads("It is free.")
	r.Looks("help-article")
	r.Presses("Write to support")
	r.SignsIn(ann)
	r.Writes("Subject", "No payout "+hostile)
	r.Writes("Message", "Where is my money?")
	r.Presses("Send")
	r.Reads("Ticket 1 is open", "No payout "+hostile, "Waiting for support")

	ticket := pagetest.Read[struct{ Items []body }](h.Bank, support, "/api/v1/helpdesk/tickets").Items[0]["ticket_id"].(string)
	h.post(support, "/helpdesk/tickets/"+ticket+"/internal-notes", body{"body": "Ask the bank."}, "")
	h.post(support, "/helpdesk/tickets/"+ticket+"/comments", body{"body": "To which account? " + hostile, "status": "pending"}, "")
	r.Presses("Read")
	r.Reads("Waiting for you", "To which account? "+hostile)
	r.Looks("help-ticket")
	r.Writes("Your reply", "To my usual one.")
	h.Send("POST", pagetest.Person{Token: pagetest.Ask[string](r, `JSON.parse(sessionStorage.help).token`)}, "/api/v1/auth/logout", body{})
	r.Presses("Reply")
	r.Reads("Your session has ended")
	r.SignsIn(ann)
	r.Presses("Reply")
	r.Reads("Waiting for support", "To my usual one.")
}
