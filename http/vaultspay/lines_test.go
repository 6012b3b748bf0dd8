package vaultspay_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
)

func TestTwoOfTheStaffCreditALineToAnAccount(t *testing.T) {
	p := logIn(t, "AEVION_FOUR_EYES", "1", "VAULTSPAY_BANK_ACCOUNT", "Cards LLC;AE070331234567890123456;BOMLAEAD")
	user, _ := p.issue()
	account := call[struct{ AccountNumber, IBAN string }](p, http.MethodPost, "/be/api/v1/accounts", fmt.Sprintf(`{"userId":%d,"currencyCode":"USD","accountType":"DIGITAL"}`, user))
	path := filepath.Join(t.TempDir(), "statement.csv")
	if err := os.WriteFile(path, []byte("reference,amount_minor,currency,details\nL1,700,USD,for Lina\nL2,800,USD,for Lina too\nL3,900,EUR,euros\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := p.Operator.ImportFile(t.Context(), identity.VaultsPay, path); err != nil {
		t.Fatal(err)
	}
	sara, omar := p.Enters(p.Hires("sara", identity.CardStaff)), p.Enters(p.Hires("omar", identity.CardStaff))

	sara.Get("/console/waiting").Presses("Credit 7.00 USD", "payee", account.AccountNumber).
		Presses("Credit 8.00 USD", "payee", account.IBAN[:4]+" "+account.IBAN[4:]).
		Presses("Credit 9.00 EUR", "payee", account.AccountNumber).Reads("Not cleared", "is in a different currency")
	omar.Get("/console/waiting").Reads("Credit to Lina Example", account.AccountNumber+" at Operator").
		Presses("Credit 7.00 USD").Presses("Credit 8.00 USD").Reads("Credited 8.00 USD to Lina Example", "L2")
	omar.Get("/console/search?q=lina@example.org").Reads("15.00 USD")
}

func TestAMistypedAccountNumberSuggestsItsAccount(t *testing.T) {
	p := logIn(t, "VAULTSPAY_BANK_ACCOUNT", "Cards LLC;AE070331234567890123456;BOMLAEAD")
	user, _ := p.issue()
	number := call[struct{ AccountNumber string }](p, http.MethodPost, "/be/api/v1/accounts", fmt.Sprintf(`{"userId":%d,"currencyCode":"USD","accountType":"DIGITAL"}`, user)).AccountNumber
	consoletest.BankStates(p.Bank, identity.VaultsPay, "L1,700,USD,account "+number[:5]+number[6:])
	p.Enters(p.Hires("sara", identity.CardStaff)).Get(consoletest.WaitingPath).
		Reads("Suggested Lina Example", "near match for this recipient’s account number "+number).Presses("Credit 7.00 USD").Lacks("Not cleared", "Suggested")
}

func TestATransferToABankHasATimeline(t *testing.T) {
	p := logIn(t)
	user, _ := p.issue()
	account := p.post("/be/api/v1/accounts", `{"userId":%d,"currencyCode":"USD","accountType":"DIGITAL"}`, user).ID
	p.post("/sim/api/v1/account-funding", `{"accountId":%d,"amount":100000,"reference":"bonus"}`, account)
	landlord := call[struct{ ID uint64 }](p, http.MethodPost, "/be/api/v1/direct-payment-contact", `{"title":"Landlord","iban":"AE220300000000000000042"}`).ID
	sent := p.post("/tc/api/v1/direct-transfer", `{"senderAccountId":%d,"paymentContactId":%d,"purpose":"RENT","description":"May","amount":1000}`, account, landlord)
	p.Enters(p.Hires("sara", identity.CardStaff)).Searches(sent.TransactionID).Reads("Timeline", "Ordered for Lina Example")
}
