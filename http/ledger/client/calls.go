package client

import (
	"context"
	"iter"
	"maps"
	"net/http"
	"net/url"
)

func pathOf(list, id, act string) string { return list + "/" + url.PathEscape(id) + act }

// OpenAccount opens an account, or returns the one that has the same facts.
func (c *Client) OpenAccount(ctx context.Context, a NewAccount, options ...Option) (Account, error) {
	return call[Account](ctx, c, http.MethodPost, "/accounts", a, options)
}

// Account returns an account with today's balance.
func (c *Client) Account(ctx context.Context, name string) (Account, error) {
	return call[Account](ctx, c, http.MethodGet, pathOf("/accounts", name, ""), nil, nil)
}

// ChangeAccount sets the status or the limits of an account.
func (c *Client) ChangeAccount(ctx context.Context, name string, change AccountChange, options ...Option) (Account, error) {
	return call[Account](ctx, c, http.MethodPatch, pathOf("/accounts", name, ""), change, options)
}

// Transaction returns a transaction by its id.
func (c *Client) Transaction(ctx context.Context, id string) (Transaction, error) {
	return call[Transaction](ctx, c, http.MethodGet, pathOf("/transactions", id, ""), nil, nil)
}

// Reverse books a transaction the other way round, and returns the reversal.
func (c *Client) Reverse(ctx context.Context, id string, r Reversal, options ...Option) (Transaction, error) {
	return call[Transaction](ctx, c, http.MethodPost, pathOf("/transactions", id, "/reverse"), r, options)
}

// PlaceHold reserves money.
func (c *Client) PlaceHold(ctx context.Context, h NewHold, options ...Option) (Hold, error) {
	return call[Hold](ctx, c, http.MethodPost, "/holds", h, options)
}

// AdjustHold changes the amount or the expiry of a hold.
func (c *Client) AdjustHold(ctx context.Context, id string, a Adjustment, options ...Option) (Hold, error) {
	return call[Hold](ctx, c, http.MethodPost, pathOf("/holds", id, "/adjust"), a, options)
}

// CaptureHold posts some or all of a hold.
func (c *Client) CaptureHold(ctx context.Context, id string, capture Capture, options ...Option) (Hold, error) {
	return call[Hold](ctx, c, http.MethodPost, pathOf("/holds", id, "/capture"), capture, options)
}

// ReleaseHold frees what remains of a hold.
func (c *Client) ReleaseHold(ctx context.Context, id string, options ...Option) (Hold, error) {
	return call[Hold](ctx, c, http.MethodPost, pathOf("/holds", id, "/release"), nil, options)
}

// Accounts visits accounts by name. The query of this and every list is the API's, and may be nil.
func (c *Client) Accounts(ctx context.Context, query url.Values) iter.Seq2[Account, error] {
	return List[Account](ctx, c, "/accounts", query)
}

// Transactions visits transactions by value date.
func (c *Client) Transactions(ctx context.Context, query url.Values) iter.Seq2[Transaction, error] {
	return List[Transaction](ctx, c, "/transactions", query)
}

// Statement visits the lines of an account.
func (c *Client) Statement(ctx context.Context, name string, query url.Values) iter.Seq2[Line, error] {
	return List[Line](ctx, c, pathOf("/accounts", name, "/statement"), query)
}

// Holds visits holds in the order of their placing.
func (c *Client) Holds(ctx context.Context, query url.Values) iter.Seq2[Hold, error] {
	return List[Hold](ctx, c, "/holds", query)
}

// Events visits the events after the one with an id, or all if that is empty. It ends at the newest.
func (c *Client) Events(ctx context.Context, after string) iter.Seq2[Event, error] {
	query := url.Values{"limit": {"1000"}}
	if after != "" {
		query.Set("after", after)
	}
	return List[Event](ctx, c, "/events", query)
}

// List visits the items of any list below /ledger/v1, and fetches each page when it is needed. An error ends it.
func List[Item any](ctx context.Context, c *Client, path string, query url.Values) iter.Seq2[Item, error] {
	return func(yield func(Item, error) bool) {
		asked := url.Values{}
		maps.Copy(asked, query)
		for {
			page, err := call[struct {
				Items []Item `json:"items"`
				Next  string `json:"nextCursor"`
			}](ctx, c, http.MethodGet, path+"?"+asked.Encode(), nil, nil)
			if err != nil {
				var none Item
				yield(none, err)
				return
			}
			for _, item := range page.Items {
				if !yield(item, nil) {
					return
				}
			}
			if page.Next == "" {
				return
			}
			asked.Set("cursor", page.Next)
		}
	}
}
