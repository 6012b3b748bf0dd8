package client

import (
	"context"
	"maps"
	"net/http"
	"net/url"
)

// Sum adds up the accounts of one type and currency. Its balance is positive on their normal side.
type Sum struct {
	Currency string `json:"currency"`
	Type     string `json:"type"`
	Accounts int64  `json:"accounts"`
	Balance  int64  `json:"balance"`
	Held     int64  `json:"held"`
}

// TrialBalance lists the movements of all accounts in a period.
type TrialBalance struct {
	Items  []TrialRow   `json:"items"`
	Totals []TrialTotal `json:"totals"`
}

// TrialRow is one account of a trial balance. Debits are positive.
type TrialRow struct {
	Name        string `json:"name"`
	Type        string `json:"type"`
	Currency    string `json:"currency"`
	Opening     int64  `json:"opening"`
	Debits      int64  `json:"debits"`
	Credits     int64  `json:"credits"`
	Closing     int64  `json:"closing"`
	BalanceDays *int64 `json:"balanceDays"` // nil unless the query asks for it
}

// TrialTotal has the sums of a trial balance in one currency.
type TrialTotal struct {
	Currency string `json:"currency"`
	Debits   int64  `json:"debits"`
	Credits  int64  `json:"credits"`
}

// Figure is one account of a financial statement. Its amount is positive on the account's normal side.
type Figure struct {
	Name     string `json:"name"`
	Type     string `json:"type"`
	Currency string `json:"currency"`
	Amount   int64  `json:"amount"`
}

// IncomeStatement has the revenue and the expenses of a period.
type IncomeStatement struct {
	From   string        `json:"from"`
	To     string        `json:"to"`
	Items  []Figure      `json:"items"`
	Totals []IncomeTotal `json:"totals"`
}

// IncomeTotal has the sums of an income statement in one currency.
type IncomeTotal struct {
	Currency string `json:"currency"`
	Revenue  int64  `json:"revenue"`
	Expenses int64  `json:"expenses"`
	Result   int64  `json:"result"`
}

// BalanceSheet has the assets, the liabilities and the equity at the end of a day.
type BalanceSheet struct {
	From   string         `json:"from"`
	Date   string         `json:"date"`
	Items  []Figure       `json:"items"`
	Totals []BalanceTotal `json:"totals"`
}

// BalanceTotal has the sums of a balance sheet in one currency. Assets is the sum of the other four.
type BalanceTotal struct {
	Currency    string `json:"currency"`
	Assets      int64  `json:"assets"`
	Liabilities int64  `json:"liabilities"`
	Equity      int64  `json:"equity"`
	Retained    int64  `json:"retained"` // revenue less expenses before From
	Result      int64  `json:"result"`   // revenue less expenses since From
}

// allItems returns the items of a list that has no pages.
func allItems[Item any](ctx context.Context, c *Client, path string) ([]Item, error) {
	list, err := call[struct {
		Items []Item `json:"items"`
	}](ctx, c, http.MethodGet, path, nil, nil)
	return list.Items, err
}

// Balances adds up accounts by currency and type, at one moment. The query may name a prefix and a date.
func (c *Client) Balances(ctx context.Context, query url.Values) ([]Sum, error) {
	return allItems[Sum](ctx, c, withQuery("/balances", query))
}

// TrialBalance returns all pages of the trial balance. Each page shows its own moment, so name a period in which
// nobody books any more. The query may have from, to, prefix, depth and balanceDays.
func (c *Client) TrialBalance(ctx context.Context, query url.Values) (TrialBalance, error) {
	asked := url.Values{"limit": {"1000"}}
	maps.Copy(asked, query)
	whole := TrialBalance{Items: []TrialRow{}}
	for {
		page, err := call[struct {
			TrialBalance
			Next string `json:"nextCursor"`
		}](ctx, c, http.MethodGet, withQuery("/trial-balance", asked), nil, nil)
		if err != nil {
			return TrialBalance{}, err
		}
		whole.Items = append(whole.Items, page.Items...)
		whole.Totals = page.Totals
		if page.Next == "" {
			return whole, nil
		}
		asked.Set("cursor", page.Next)
	}
}

// IncomeStatement returns the income statement. The query may have from, to and depth.
func (c *Client) IncomeStatement(ctx context.Context, query url.Values) (IncomeStatement, error) {
	return call[IncomeStatement](ctx, c, http.MethodGet, withQuery("/income-statement", query), nil, nil)
}

// BalanceSheet returns the balance sheet. The query may have date, from and depth.
func (c *Client) BalanceSheet(ctx context.Context, query url.Values) (BalanceSheet, error) {
	return call[BalanceSheet](ctx, c, http.MethodGet, withQuery("/balance-sheet", query), nil, nil)
}

// Download returns the bytes of any read below /ledger/v1, such as a statement with format=pdf.
func (c *Client) Download(ctx context.Context, path string, query url.Values) ([]byte, error) {
	return call[[]byte](ctx, c, http.MethodGet, withQuery(path, query), nil, nil)
}
