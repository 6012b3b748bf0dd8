package admin

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/api"
	"coffer/store"
)

// BankAccounts lists the bank accounts of a ledger, the oldest first. It is empty for a payment API and for an unknown name.
type BankAccounts struct {
	Items []BankAccount `json:"items"`
}

// BankAccount is one bank account of a ledger.
type BankAccount struct {
	Name     string         `json:"name"`
	Holder   string         `json:"holder"`
	Number   string         `json:"number"`
	BIC      string         `json:"bic"`
	Accounts []BoundAccount `json:"accounts"`
	Own      bool           `json:"own" doc:"It holds the firm's own money, and covers no customer"`
	Retired  bool           `json:"retired"`
	Linked   bool           `json:"linked" doc:"It has a bank connection"`
	Approved int            `json:"approved" doc:"Payouts that wait for an export, at most 1000"`
	Restored int            `json:"restored" doc:"Payouts from a restored backup that wait for a decision, at most 1000"`
}

// Retirement is the request that ends the payouts from a bank account, or removes an unused one.
type Retirement struct {
	Tenant      string `json:"tenant" validate:"required,max=100" doc:"The ledger"`
	BankAccount string `json:"bankAccount" validate:"required,max=100"`
}

var bankAccountCodes = api.Codes{
	book.ErrUnknownBank.Code:   {Message: "The ledger has no bank account with this name:"},
	payment.ErrStillInUse.Code: {Message: "The bank account stays in use, because"},
	book.ErrNoBank.Code:        payoutCodes[errNoBank.Code],
}

func (a *area) bankAccountRoutes() []api.Route {
	return []api.Route{
		// It reads the node's local state, so that a command reports the lack of a leader for its own request.
		api.Get("/payments/accounts", bankAccounts, api.Spec{Summary: "The bank accounts of a ledger", Auth: api.Require(operator), Read: fsm.Stale}),
		api.Post("/payments/retire", a.retire, api.Spec{
			Summary: "End the payouts from a bank account", Auth: api.Require(operator), Rejections: book.Retire.Rejects,
		}),
		api.Post("/payments/unbind", a.unbind, api.Spec{
			Summary: "Remove a bank account that was never used", Auth: api.Require(operator), Rejections: book.Unbind.Rejects,
		}),
	}
}

func bankAccounts(c *api.Call, in tenantOf) (BankAccounts, error) {
	out := BankAccounts{Items: []BankAccount{}}
	err := c.Read(func(v *store.View) error {
		for _, b := range book.BanksOf(v, payment.LedgerOf(in.Tenant)) {
			out.Items = append(out.Items, showBankAccount(v, &b))
		}
		return nil
	})
	return out, err
}

func showBankAccount(v *store.View, b *book.Bank) BankAccount {
	binding, _ := payment.BindingOf(v, b.Tenant)
	_, isLinked := link.Of(v, b.Tenant)
	return BankAccount{
		Name: b.Name(), Holder: binding.Account.Name, Number: binding.Account.Number, BIC: binding.Account.BIC, Accounts: showBoundAccounts(v, b),
		Own: b.Own, Retired: binding.RetiredAt != 0, Linked: isLinked,
		Approved: countUpTo(payment.ByStatus(v, b.Tenant, payment.Out, payment.Approved, nil), MaxCounted),
		Restored: countUpTo(payment.RevivedPayouts(v, b.Tenant), MaxCounted),
	}
}

func showBoundAccounts(v *store.View, b *book.Bank) (shown []BoundAccount) {
	var defaults []string
	if payment.HasSeveralAccounts(v, b.Tenant) {
		defaults = b.DefaultFor(v)
	}
	for _, bound := range b.Accounts {
		shown = append(shown, BoundAccount{
			Name: ledger.NameOf(v, bound.ID), Currency: bound.Currency, DailyLimit: bound.DailyLimit, IsDefault: slices.Contains(defaults, bound.Currency),
		})
	}
	return shown
}

func (a *area) retire(c *api.Call, in Retirement) (out BankAccount, err error) {
	b, err := book.Retire.Submit(c, a.Proposer, book.Retirement{Ledger: in.Tenant, BankAccount: in.BankAccount})
	if err != nil {
		return out, err
	}
	err = c.Read(func(v *store.View) error {
		out = showBankAccount(v, &b)
		return nil
	})
	return out, err
}

func (a *area) unbind(c *api.Call, in Retirement) (Retirement, error) {
	_, err := book.Unbind.Submit(c, a.Proposer, book.Retirement{Ledger: in.Tenant, BankAccount: in.BankAccount})
	return in, err
}

// payingTenant returns the tenant of the bank account that has a payout, if that belongs to the request's ledger. So an operator
// who names a payout need not name its bank account. For any other id it returns the request's own tenant.
func (t *tenantOf) payingTenant(v *store.View, id store.ID) string {
	p, found := payment.GetInLedger(v, payment.LedgerOf(t.Tenant), id)
	if found && payment.IsBound(v, p.Tenant) {
		return p.Tenant
	}
	return t.Tenant
}

// describeTenant names the bank account of a tenant for an operator. It says only the ledger's name for its main account.
func describeTenant(tenant string) string {
	if name := payment.LedgerOf(tenant); name != tenant {
		return name + " (bank account " + payment.BankAccountOf(tenant) + ")"
	}
	return tenant
}
