package escrow

import (
	"cmp"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/history"
	"coffer/store"
)

// Replay leads a contract through its life by its events, sums up the chain entries that
// they name, and compares both with what is stored.
func (c *Contract) Replay(r store.Reader) *history.Replay {
	p := c.Trail.Replay(r)
	var status Status
	var last history.Event
	moved := map[string]ledger.Amount{} // by owner, else by code of the account
	for _, last = range p.Events {
		if step := life[last.Kind]; slices.Contains(step.from, status) || !p.Whole {
			status = step.to
		}
		for _, leg := range funds.LegsAt(r, last.Height) {
			moved[cmp.Or(string(leg.Owner), funds.CodeOf(leg.Account))] += leg.Net
		}
	}
	compare := func(field string, replayed, stored ledger.Amount) {
		p.Compare(field, funds.FormatNet(replayed, c.Terms.Currency), funds.FormatNet(stored, c.Terms.Currency))
	}
	p.Compare("status", string(status), string(c.Status))
	p.Compare("currency", last.Currency, c.Terms.Currency)
	compare("amount", ledger.Amount(last.Amount), c.Terms.Amount)
	if p.Whole {
		held, sold := c.whereabouts()
		compare("in_escrow", moved[ledger.Escrow], held)
		compare("buyer_paid", -moved[string(c.Buyer)], held+sold)
		compare("seller_received", moved[string(c.Seller)], sold-c.Fee)
		compare("fee", moved[ledger.Fees], c.Fee)
	}
	return p
}

// whereabouts says how much is in escrow, and how much has gone to the seller before the fee.
func (c *Contract) whereabouts() (held, sold ledger.Amount) {
	switch {
	case c.Status.Holds():
		return c.Terms.Amount, 0
	case c.Status == Released && c.Seller != "":
		return 0, c.Terms.Amount
	}
	return 0, c.Resolution.Seller
}
