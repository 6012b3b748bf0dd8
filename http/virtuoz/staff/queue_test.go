package staff_test

import (
	"encoding/json"
	"net/http"
	"testing"

	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/console/consoletest"
)

func TestWithdrawalsWaitOldestFirst(t *testing.T) {
	c := openCustodian(t)
	c.receives(1, 3)
	consoletest.KeepsOrder(c.Bank, c.enters(c.officer), "withdrawals", func(int) { c.withdraws("0.01") })
}

func TestMoneyInSuspenseSuggestsTheCustomerOfAMistypedReference(t *testing.T) {
	h := open(t, "VIRTUOZ_BANK_ACCOUNT", "Example LLP;KZ86125KZT5004100100;KCJBKZKX")
	zarina := h.joins("zarina", rbac.Customer)
	var wallet struct {
		PayIn struct{ Reference string } `json:"pay_in"`
	}
	if err := json.Unmarshal(h.Send(http.MethodGet, zarina, "/api/v1/wallet/balances", nil), &wallet); err != nil {
		t.Fatal(err)
	}
	reference := wallet.PayIn.Reference
	consoletest.BankStates(h.Bank, identity.VirtuOZ, "SLIP,700,USD,"+reference[:7]+reference[8:])
	card := h.enters(h.registers("timur", rbac.Operator)).Get(root).Reads("Suggested zarina", "near match for this recipient’s reference "+reference)
	if _, form := card.Form("Make the entry"); form.Get("user_id") != zarina.ID {
		t.Errorf("the form has the customer %q, want %q", form.Get("user_id"), zarina.ID)
	}
}
