package payment

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// banks describes each payment API that has a bank account. The type platform explains the columns.
var banks = []platform{{
	tenant:        identity.AEVION,
	account:       settings.BankAccount,
	messagePrefix: "AEVION",
	currencies:    noSettlement,
	payee:         aWallet,
	payersQuote:   walletsReference,
	payouts:       byCustomers,
	staffTenant:   identity.AEVION,
	clearingRoles: []string{identity.MoneyAdmin},
	clearingTakes: twoUnderDualControl,
	ownPayouts:    refusedUnderFourEyes,
}, {
	tenant:        identity.VaultsPay,
	account:       settings.IssuerAccount,
	messagePrefix: "VAULTSPA",
	currencies:    noSettlement,
	payee:         aNumberedAccount,
	payersQuote:   accountNumber,
	payouts:       byPartners,
	staffTenant:   identity.AEVION,
	clearingRoles: []string{identity.CardStaff},
	clearingTakes: alwaysTwo,
	ownPayouts:    staffAreNoCustomers,
}, {
	tenant:        identity.VirtuOZ,
	account:       settings.VirtuOZBankAccount,
	messagePrefix: "VIRTUOZ",
	currencies:    noSettlement,
	payee:         aCustomer,
	payersQuote:   customersReference,
	payouts:       byCustomers,
	staffTenant:   identity.VirtuOZ,
	clearingRoles: []string{identity.Operator, identity.Admin},
	clearingTakes: alwaysTwo,
	ownPayouts:    alwaysRefused,
}, {
	tenant:        identity.Qash,
	account:       settings.QashBankAccount,
	messagePrefix: "QASH",
	currencies:    []string{"USD", "COP", "USDC"},
	payee:         aPartner,
	payersQuote:   partnersReference,
	payouts:       byPartners,
	staffTenant:   identity.AEVION,
	clearingRoles: []string{identity.QashOperator},
	clearingTakes: alwaysTwo,
	ownPayouts:    staffAreNoCustomers,
}}

// Currencies are those in which the partners of a platform have settlement balances.
func Currencies(platform string) []string { return platformOf(platform).currencies }

// HasAccountNumbers tells that payers name the wallets on a platform by numbers of their own.
func HasAccountNumbers(platform string) bool {
	return platformOf(platform).payersQuote == accountNumber
}

// hasStandingReferences tells that each customer of a tenant has one reference for all transfers.
func hasStandingReferences(tenant string) bool {
	return platformOf(tenant).payersQuote == customersReference
}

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
