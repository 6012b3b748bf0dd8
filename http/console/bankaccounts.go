package console

import (
	"coffer/fsm/payment"
	"coffer/store"
)

// The pages name a bank account only if its ledger has several. Otherwise the name of the ledger or of the payment API
// stands for it.

// BankAccountTitle names the bank account of a tenant in a title, as in "shop, bank account usd".
func BankAccountTitle(r store.Reader, tenant string) string {
	if !payment.HasSeveralAccounts(r, tenant) {
		return tenant
	}
	return payment.LedgerOf(tenant) + ", bank account " + payment.BankAccountOf(tenant)
}

// BankAccountLabel is BankAccountTitle followed by the number of the bank account.
func BankAccountLabel(r store.Reader, tenant string) string {
	account, _ := payment.BankOf(r, tenant)
	return BankAccountTitle(r, tenant) + ", " + account.Number
}

// BankAccountFact gives the name and the number of a tenant's bank account. It is zero unless the ledger has several.
func BankAccountFact(r store.Reader, tenant string) Fact {
	if !payment.HasSeveralAccounts(r, tenant) {
		return Fact{}
	}
	account, _ := payment.BankOf(r, tenant)
	return F("Bank account", Text("%v, %v", payment.BankAccountOf(tenant), Mono(account.Number)))
}

// BankAccountFlags returns the flags by which a command of coffer payment names the bank account of a tenant.
func BankAccountFlags(r store.Reader, tenant string) string {
	flags := "--ledger " + payment.LedgerOf(tenant)
	if payment.HasSeveralAccounts(r, tenant) {
		flags += " --bank-account " + payment.BankAccountOf(tenant)
	}
	return flags
}

// AtBankAccount continues the title of a statement line, as in " at usd". It is empty unless the ledger has several bank
// accounts.
func AtBankAccount(r store.Reader, tenant string) string {
	if !payment.HasSeveralAccounts(r, tenant) {
		return ""
	}
	return " at " + payment.BankAccountOf(tenant)
}
