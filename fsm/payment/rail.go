package payment

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// banks are the settings that name the bank account of a tenant.
var banks = []struct {
	tenant     string
	account    settings.BankOf
	currencies []string // in which partners pay in
}{
	{identity.AEVION, settings.BankAccount, nil},
	{identity.VaultsPay, settings.IssuerAccount, nil},
	{identity.VirtuOZ, settings.VirtuOZBankAccount, nil},
	{identity.Qash, settings.QashBankAccount, []string{"USD", "COP", "USDC"}},
}

// Currencies are those in which the partners of a platform have settlement balances.
func Currencies(platform string) []string {
	for _, bank := range banks {
		if bank.tenant == platform {
			return bank.currencies
		}
	}
	return nil
}

// HasAccountNumbers tells that payers name the wallets on a platform by numbers of their own.
func HasAccountNumbers(platform string) bool { return platform == identity.VaultsPay }

// hasStandingReferences tells that each customer of a tenant has one reference for all transfers.
func hasStandingReferences(tenant string) bool { return tenant == identity.VirtuOZ }

// BankOf returns the bank account of a tenant, or of its platform. Without one, the
// refusal names the setting that is missing.
func BankOf(r store.Reader, tenant string) (settings.Account, error) {
	if b, bound := BindingOf(r, tenant); bound {
		return b.Account, nil
	}
	for _, bank := range banks {
		if !identity.Within(r, tenant, bank.tenant) {
			continue
		}
		if account, ok := bank.account.Of(r); ok {
			return account, nil
		}
		return settings.Account{}, wallet.ErrNoRail.With(fsm.Text("missing", bank.account.Name))
	}
	return settings.Account{}, wallet.ErrNoRail
}

// AddressSetting names the setting with the address of the holder of a platform's bank account.
func AddressSetting(platform string) string {
	for _, bank := range banks {
		if bank.tenant == platform {
			return bank.account.Address.Name
		}
	}
	return "--address of coffer payment bind"
}

// RailOf returns the rail on which a tenant pays out: the sandbox of a test
// installation, else the bank.
func RailOf(r store.Reader, tenant string) (rail string, err error) {
	if settings.Sandbox.Of(r) {
		return Sandbox, nil
	}
	_, err = BankOf(r, tenant)
	return Bank, err
}
