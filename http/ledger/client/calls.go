package client

import (
	"context"
	"iter"
	"maps"
	"net/http"
	"net/url"
	"strings"
	"time"
)

func pathOf(list, id, action string) string { return list + "/" + url.PathEscape(id) + action }

// OpenAccount opens an account. If the same account exists already, OpenAccount returns it.
func (c *Client) OpenAccount(ctx context.Context, a NewAccount, options ...Option) (Account, error) {
	return call[Account](ctx, c, http.MethodPost, "/accounts", a, options)
}

// Account returns an account with today's balance.
func (c *Client) Account(ctx context.Context, name string) (Account, error) {
	return call[Account](ctx, c, http.MethodGet, pathOf("/accounts", name, ""), nil, nil)
}

// BalanceAt returns the balance of an account as it was booked at an instant. Later transactions do not change it, whatever
// their value dates.
func (c *Client) BalanceAt(ctx context.Context, name string, at time.Time) (int64, error) {
	path := withQuery(pathOf("/accounts", name, ""), url.Values{"at": {at.UTC().Format(time.RFC3339Nano)}})
	a, err := call[Account](ctx, c, http.MethodGet, path, nil, nil)
	return a.Balance, err
}

// ChangeAccount sets the status or the limits of an account.
func (c *Client) ChangeAccount(ctx context.Context, name string, change AccountChange, options ...Option) (Account, error) {
	return call[Account](ctx, c, http.MethodPatch, pathOf("/accounts", name, ""), change, options)
}

// Transaction returns a transaction by its id.
func (c *Client) Transaction(ctx context.Context, id string) (Transaction, error) {
	return call[Transaction](ctx, c, http.MethodGet, pathOf("/transactions", id, ""), nil, nil)
}

// PostBatch books up to 8,190 transactions in their order, and returns a result for each. An atomic batch
// books all, or fails with its first refusal.
func (c *Client) PostBatch(ctx context.Context, b NewBatch, options ...Option) ([]BatchResult, error) {
	answer, err := call[struct {
		Results []BatchResult `json:"results"`
	}](ctx, c, http.MethodPost, "/transactions/batch", b, options)
	return answer.Results, err
}

// Reverse refunds a part of a transaction, or gives back all that is left of it. It returns the new transaction.
func (c *Client) Reverse(ctx context.Context, id string, r Reversal, options ...Option) (Transaction, error) {
	return call[Transaction](ctx, c, http.MethodPost, pathOf("/transactions", id, "/reverse"), r, options)
}

// PlaceHold reserves money.
func (c *Client) PlaceHold(ctx context.Context, h NewHold, options ...Option) (Hold, error) {
	return call[Hold](ctx, c, http.MethodPost, "/holds", h, options)
}

// Hold returns a hold by its id.
func (c *Client) Hold(ctx context.Context, id string) (Hold, error) {
	return call[Hold](ctx, c, http.MethodGet, pathOf("/holds", id, ""), nil, nil)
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

// Accounts lists accounts in the order of their names. Here and in the other lists, query holds the
// API's query parameters, and may be nil. A parameter without a value is refused.
func (c *Client) Accounts(ctx context.Context, query url.Values) iter.Seq2[Account, error] {
	return List[Account](ctx, c, "/accounts", query)
}

// Transactions lists transactions in the order of their value dates.
func (c *Client) Transactions(ctx context.Context, query url.Values) iter.Seq2[Transaction, error] {
	return List[Transaction](ctx, c, "/transactions", query)
}

// Statement lists the lines of an account.
func (c *Client) Statement(ctx context.Context, name string, query url.Values) iter.Seq2[Line, error] {
	return List[Line](ctx, c, pathOf("/accounts", name, "/statement"), query)
}

// Holds lists holds in the order in which they were placed. The query may name an account, a credit, a status or a
// reference.
func (c *Client) Holds(ctx context.Context, query url.Values) iter.Seq2[Hold, error] {
	return List[Hold](ctx, c, "/holds", query)
}

// Events lists the events that follow the one with the id after, or all events if after is empty. The
// list ends at the newest event.
func (c *Client) Events(ctx context.Context, after string) iter.Seq2[Event, error] {
	return c.events(ctx, after, url.Values{})
}

// EventsOfTypes is Events for some types, and for ledger.restored. It needs at least one type.
func (c *Client) EventsOfTypes(ctx context.Context, types []string, after string) iter.Seq2[Event, error] {
	names := strings.Join(types, ",")
	if names == "" {
		return func(yield func(Event, error) bool) { yield(Event{}, noTypesError()) }
	}
	return c.events(ctx, after, url.Values{"types": {names}})
}

// noTypesError refuses a filter that names no type.
func noTypesError() error {
	return &Error{Code: "invalid_request", Field: "types", Detail: "types must name a type, or * for all"}
}

func (c *Client) events(ctx context.Context, after string, query url.Values) iter.Seq2[Event, error] {
	query.Set("limit", "1000")
	if after != "" {
		query.Set("after", after)
	}
	return List[Event](ctx, c, "/events", query)
}

// withQuery adds parameters to a path. They replace those of the same names that the path has.
func withQuery(path string, query url.Values) string {
	path, own, _ := strings.Cut(path, "?")
	all, err := url.ParseQuery(own)
	if err != nil {
		return path + "?" + own // The API says what is wrong with it.
	}
	for name, values := range query {
		all[name] = values
		if len(values) == 0 {
			all.Set(name, "") // Encode would drop it, and checkQuery has to see it.
		}
		if isPaging(name) && all.Get(name) == "" {
			all.Del(name)
		}
	}
	if len(all) == 0 {
		return path
	}
	return path + "?" + all.Encode()
}

// List iterates over the items of any list below /ledger/v1, and fetches each page when it is needed. The path may
// have a query of its own. An error ends the iteration.
func List[Item any](ctx context.Context, c *Client, path string, query url.Values) iter.Seq2[Item, error] {
	return func(yield func(Item, error) bool) {
		asked := url.Values{}
		maps.Copy(asked, query)
		for {
			page, err := call[struct {
				Items []Item `json:"items"`
				Next  string `json:"nextCursor"`
			}](ctx, c, http.MethodGet, withQuery(path, asked), nil, nil)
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
