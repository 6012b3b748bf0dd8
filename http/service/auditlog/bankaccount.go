package auditlog

import (
	"strings"

	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// BankAccountName names the bank account of a tenant, as in "bank account usd of ledger shop". It reports false for a payment
// API and for a ledger's only bank account, for which the tenant's own name stands. The bank account need not exist yet.
func BankAccountName(r store.Reader, tenant string) (name string, isOfSeveral bool) {
	ledger := payment.LedgerOf(usable(tenant))
	isFurther := ledger != tenant && payment.IsBound(r, ledger)
	if !isFurther && !payment.HasSeveralAccounts(r, ledger) {
		return "", false
	}
	return "bank account " + payment.BankAccountOf(tenant) + " of ledger " + ledger, true
}

// concernsBankAccount reports whether the member Tenant of a command's input stands for one bank account.
func concernsBankAccount(command string) bool {
	domain, _, _ := strings.Cut(command, ".")
	isOfBank := domain == "payment" || domain == "link" || domain == "clerk"
	return isOfBank && unversioned(command) != "payment.enter_reference" // A reference is valid at every bank account.
}

// atBankAccount names the bank account of a line, if its ledger has several.
func (s *sentence) atBankAccount(tenant string) {
	if payment.HasSeveralAccounts(s.View, tenant) {
		s.plain(" at the bank account " + payment.BankAccountOf(tenant))
	}
}

// writeBankAccountUse words a binding that only says what an existing bank account is used for.
func writeBankAccountUse(s *sentence, path string) {
	tenant := payment.TenantOf(s.in.text("Ledger"), s.in.text(path))
	s.plain("the bank account " + payment.BankAccountOf(tenant) + " of the ledger ")
	writeID("ledger")(s, "Ledger")
	var uses []string
	if isDefault, _ := s.in.value("Default").(bool); isDefault {
		uses = append(uses, "as the default for payouts")
	}
	switch book.Ownership(s.in.text("Holds")) {
	case book.OwnMoney:
		uses = append(uses, "for the firm’s own money")
	case book.CustomersMoney:
		uses = append(uses, "for customers’ money")
	}
	s.plain(" " + strings.Join(uses, " and "))
}
