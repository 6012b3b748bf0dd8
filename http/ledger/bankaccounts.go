package ledger

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/store"
)

func (a *area) bankAccountRoutes() []api.Route {
	return []api.Route{api.Get("/bank/accounts", a.bankAccounts, api.Spec{
		Summary: "List the ledger's bank accounts, the oldest first", Operation: "listBankAccounts",
		Description: "An operator adds a bank account with coffer payment bind, and retires it with coffer payment retire. The list has no " +
			"pages, and is empty if the ledger has no bank account.",
	})}
}

type bankAccountView struct {
	Name     string             `json:"name" doc:"What bankAccount is in other requests and responses. The first one is named main"`
	Holder   string             `json:"holder"`
	Number   string             `json:"number" doc:"An IBAN or a national number"`
	BIC      string             `json:"bic" doc:"Or the routing number of a bank in the US"`
	Accounts []boundAccountView `json:"accounts" doc:"The asset accounts that mirror it, one for each currency"`
	Own      bool               `json:"own" doc:"It holds the firm's own money, so it covers nothing that is owed to customers"`
	Retired  bool               `json:"retired" doc:"No payout can leave from it. Late statements and returns are still imported"`
}

type boundAccountView struct {
	Account    string        `json:"account"`
	Currency   string        `json:"currency"`
	DailyLimit ledger.Amount `json:"dailyLimit" doc:"Up to this sum, a day's payouts are approved automatically"`
	Default    bool          `json:"default" doc:"Payouts in the currency leave from this bank account, unless they name another"`
}

func showBankAccount(v *store.View, b *book.Bank) bankAccountView {
	binding, _ := payment.BindingOf(v, b.Tenant)
	view := bankAccountView{
		Name: b.Name(), Holder: binding.Account.Name, Number: binding.Account.Number, BIC: binding.Account.BIC,
		Accounts: []boundAccountView{}, Own: b.Own, Retired: payment.IsRetired(v, b.Tenant),
	}
	defaults := b.DefaultFor(v)
	for _, bound := range b.Accounts {
		view.Accounts = append(view.Accounts, boundAccountView{
			Account: ledger.NameOf(v, bound.ID), Currency: bound.Currency, DailyLimit: bound.DailyLimit, Default: slices.Contains(defaults, bound.Currency),
		})
	}
	return view
}

type bankAccountList struct {
	Items []bankAccountView `json:"items"`
}

func (a *area) bankAccounts(c *api.Call, _ struct{}) (bankAccountList, error) {
	out := bankAccountList{Items: []bankAccountView{}}
	err := read(c, func(v *store.View, l book.Ledger) error {
		for _, b := range book.BanksOf(v, l.Name) {
			out.Items = append(out.Items, showBankAccount(v, &b))
		}
		return nil
	})
	return out, err
}

// atBankAccount holds the query parameter that narrows a list to one bank account.
type atBankAccount struct {
	BankAccount string `query:"bankAccount" validate:"max=200" doc:"Only those of this bank account. Send it with every page"`
}

// checkKnown refuses a name that the ledger lacks, because an empty list would hide the typing error.
func (f atBankAccount) checkKnown(v *store.View, l book.Ledger) error {
	if f.BankAccount == "" {
		return nil
	}
	_, err := book.NamedBank(v, l.Name, f.BankAccount)
	return err
}
