package client

import (
	"context"
	"net/http"
	"net/url"
)

// BankAccount is one of the ledger's accounts at a bank. The first one is named main.
type BankAccount struct {
	Name     string         `json:"name"`
	Holder   string         `json:"holder"`
	Number   string         `json:"number"` // an IBAN or a national number
	BIC      string         `json:"bic"`    // or the routing number of a bank in the US
	Accounts []BoundAccount `json:"accounts"`
	Own      bool           `json:"own"`     // it holds the firm's own money
	Retired  bool           `json:"retired"` // no payout can leave from it
}

// BoundAccount is the asset account that mirrors a bank account in one currency.
type BoundAccount struct {
	Account    string `json:"account"`
	Currency   string `json:"currency"`
	DailyLimit int64  `json:"dailyLimit"` // up to this sum, a day's payouts are approved automatically
	Default    bool   `json:"default"`    // payouts in the currency leave from this bank account, unless they name another
}

// NewVirtualAccount is a number that your bank has issued for one account of the ledger.
type NewVirtualAccount struct {
	Number      string `json:"number"`                // an IBAN or a national number; spaces, hyphens and case do not matter
	BankAccount string `json:"bankAccount,omitempty"` // empty for the one that the account's BankReference names
}

// VirtualAccount is a number whose credits are booked to an account without a reference.
type VirtualAccount struct {
	Account     string `json:"account"`
	Number      string `json:"number"`
	BankAccount string `json:"bankAccount"` // on which the money arrives
}

// BankAccounts returns the bank accounts of the ledger, oldest first.
func (c *Client) BankAccounts(ctx context.Context) ([]BankAccount, error) {
	return allItems[BankAccount](ctx, c, "/bank/accounts")
}

// SetVirtualAccount gives an account a virtual account number, in place of the one that it had at that bank account. It needs
// the scope bank.
func (c *Client) SetVirtualAccount(ctx context.Context, name string, v NewVirtualAccount, options ...Option) (VirtualAccount, error) {
	return call[VirtualAccount](ctx, c, http.MethodPut, virtualAccountPath(name, ""), v, options)
}

// VirtualAccount returns an account's virtual account number at a bank account. An empty bankAccount means the one that
// BankReference names.
func (c *Client) VirtualAccount(ctx context.Context, name, bankAccount string) (VirtualAccount, error) {
	return call[VirtualAccount](ctx, c, http.MethodGet, virtualAccountPath(name, bankAccount), nil, nil)
}

// RemoveVirtualAccount takes the number that VirtualAccount returns from its account. It needs the scope bank.
func (c *Client) RemoveVirtualAccount(ctx context.Context, name, bankAccount string, options ...Option) error {
	return c.Do(ctx, http.MethodDelete, virtualAccountPath(name, bankAccount), nil, nil, options...)
}

func virtualAccountPath(name, bankAccount string) string {
	path := pathOf("/accounts", name, "/virtual-account")
	if bankAccount != "" {
		path += "?bankAccount=" + url.QueryEscape(bankAccount)
	}
	return path
}
