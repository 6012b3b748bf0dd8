package accounts

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (a *area) accountRoutes() []api.Route {
	return []api.Route{
		api.Post("/accounts", a.open, api.Spec{Summary: "Open an account", Scope: wire.Issuing, Rejections: account.OpenAccount.Rejects, Unknown: api.IgnoreUnknown}),
		api.Get("/accounts", reading(a.accounts), api.Spec{Summary: "List accounts", Scope: wire.Read}),
		api.Get("/accounts/{id}", reading(a.account), api.Spec{Summary: "One account", Scope: wire.Read, Rejections: fsm.Rejections{account.ErrNotFound}}),
		api.Patch("/accounts/{id}", a.update, api.Spec{
			Summary: "Block, close or reopen an account, or set its credit limit", Scope: wire.Issuing, Rejections: account.UpdateAccount.Rejects,
		}),
	}
}

const accountType = "DIGITAL"

type accountView struct {
	ID           uint64         `json:"id"`
	User         uint64         `json:"userId"`
	Type         string         `json:"accountType"`
	CurrencyCode string         `json:"currencyCode"`
	Currency     Currency       `json:"currency"`
	Title        string         `json:"accountTitle"`
	Digits       string         `json:"accountNumber"`
	IBAN         *string        `json:"iban"`
	Available    ledger.Amount  `json:"balance" doc:"Available; can be negative"`
	Held         ledger.Amount  `json:"balanceOnHold"`
	CreditLimit  ledger.Amount  `json:"creditLimit"`
	Transactions int64          `json:"totalTransactions"`
	Primary      bool           `json:"isPrimary"`
	References   []string       `json:"references" doc:"Always empty"`
	Status       account.Status `json:"status"`
}

func showAccount(open func(string) string, s account.Standing) accountView {
	of := &s.Account
	return accountView{
		ID: of.Number, User: of.Holder, Type: accountType, CurrencyCode: of.Currency, Currency: CurrencyOf(of.Currency),
		Title: open(s.Title), Digits: of.Digits, IBAN: wire.OrNull(s.IBAN), Available: s.Funds.Available, Held: s.Funds.Held,
		CreditLimit: s.Funds.CreditLimit, Transactions: s.Transactions, Primary: of.Primary, Status: of.Status,
	}
}

// change submits a command, and shows the account as that has left it. The key to its title
// is read first, so that nothing fails afterwards.
func change[In any](a *area, c *api.Call, owner func(*store.View) store.ID, command fsm.Command[In, account.Standing], in In) (accountView, error) {
	var key *secret.Key
	err := c.Read(func(v *store.View) (err error) {
		key, err = a.Personal.Find(v, owner(v))
		return err
	})
	if err != nil {
		return accountView{}, err
	}
	standing, err := command.Submit(c, a.Proposer, in)
	return showAccount(key.Text, standing), err
}

type openRequest struct {
	User         wire.ID `json:"userId,omitzero" doc:"The app's own user unless given"`
	CurrencyID   wire.ID `json:"currencyId,omitzero"`
	CurrencyCode string  `json:"currencyCode,omitempty" validate:"omitempty,len=3"`
	Type         string  `json:"accountType" validate:"required,oneof=DIGITAL"`
}

// Check wants one currency.
func (in *openRequest) Check() *api.Violation {
	switch {
	case in.CurrencyID > wire.ID(len(account.Currencies)):
		return &api.Violation{Field: "currencyId", Reason: "does not exist"}
	case in.currency() == "":
		return &api.Violation{Field: "currencyId", Reason: "or currencyCode is required"}
	case !fits(in.CurrencyCode, in.currency()):
		return &api.Violation{Field: "currencyCode", Reason: "does not match currencyId"}
	}
	return nil
}

func (in *openRequest) currency() string {
	if in.CurrencyID == 0 {
		return in.CurrencyCode
	}
	return account.Currencies[in.CurrencyID-1]
}

func (a *area) open(c *api.Call, in openRequest) (accountView, error) {
	owner := func(v *store.View) store.ID {
		h, _ := holder.Get(v, c.Actor().Tenant, uint64(in.User))
		return h.User
	}
	return change(a, c, owner, account.OpenAccount, account.Open{Holder: uint64(in.User), Currency: in.currency()})
}

type updateRequest struct {
	wire.ByID
	Status      account.Status `json:"status,omitempty" validate:"omitempty,oneof=ACTIVE BLOCK CLOSED"`
	CreditLimit api.Integer    `json:"creditLimit,omitzero" validate:"omitempty,min=0" doc:"Also needs the scope treasury"`
}

// AcceptsUnknown lets nothing stand in the way of blocking the account.
func (in *updateRequest) AcceptsUnknown([]string) bool { return in.Status == account.Blocked }

func (a *area) update(c *api.Call, in updateRequest) (accountView, error) {
	owner := func(v *store.View) store.ID {
		found, _ := account.Get(v, c.Actor().Tenant, uint64(in.ID))
		return found.Owner
	}
	return change(a, c, owner, account.UpdateAccount, account.Update{
		Account: uint64(in.ID), Status: in.Status, SetCredit: in.CreditLimit.Set, CreditLimit: ledger.Amount(in.CreditLimit.Value),
	})
}

func (a *area) account(c *api.Call, v *store.View, in wire.ByID) (accountView, error) {
	found, ok := account.Get(v, c.Actor().Tenant, uint64(in.ID))
	if !ok {
		return accountView{}, account.ErrNotFound
	}
	return showAccount(a.Personal.In(v).Text, found.Standing(v)), nil
}

type accountsRequest struct {
	User     wire.ID        `query:"userId"`
	Currency string         `query:"currencyCode" validate:"omitempty,len=3"`
	Type     string         `query:"accountType" validate:"omitempty,oneof=DIGITAL"`
	Status   account.Status `query:"status" validate:"omitempty,oneof=ACTIVE BLOCK CLOSED"`
	wire.Paging
}

func (in *accountsRequest) keeps(a account.Account) bool {
	return fits(in.Currency, a.Currency) && fits(in.Status, a.Status)
}

func (a *area) accounts(c *api.Call, v *store.View, in accountsRequest) (wire.List[accountView], error) {
	tenant, people := c.Actor().Tenant, a.Personal.In(v)
	show := func(row account.Account) accountView { return showAccount(people.Text, row.Standing(v)) }
	created := func(row account.Account) store.Time { return row.CreatedAt }
	if in.User != 0 {
		own, err := accountsOf(v, tenant, uint64(in.User))
		own = slices.DeleteFunc(own, func(row account.Account) bool { return !in.keeps(row) })
		slices.Reverse(own)
		return wire.Slice(v, in.Paging, own, created, show), err
	}
	rows := wire.Rows[account.Account]{List: account.All(tenant), At: created, Get: func(number uint64) account.Account {
		row, _ := account.Get(v, tenant, number)
		return row
	}}
	if in.Currency != "" || in.Status != "" {
		rows.Keep = in.keeps
	}
	return wire.Page(c, v, in.Paging, rows, show)
}

// accountsOf returns those of the user of a query. They outlast a user who is deleted.
func accountsOf(v *store.View, tenant string, user uint64) ([]account.Account, error) {
	own := account.OfHolder(v, tenant, user)
	if _, ok := holder.Get(v, tenant, user); !ok && len(own) == 0 {
		return nil, unknown("userId")
	}
	return own, nil
}
