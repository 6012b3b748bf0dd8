package issuing

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/account"
)

// Nobody approves a card payment. So a credential that staff may have seen needs an approver for whatever lets somebody pay with
// a card: its data, its PIN, its activation and another account. It issues, blocks and replaces cards alone.

// approveAccess asks for that approver. One approval serves for all requests about the card with this account, because its
// number, expiry date and CVV take three.
func (c *Card) approveAccess(ctx *fsm.Context) error {
	if !identity.ActsWithSeenKey(ctx) {
		return nil
	}
	paying, _ := account.Get(ctx, c.Tenant, c.Account)
	use := identity.UseOf("see a card’s data, set its PIN, activate it or have it pay from this account", fsm.Object{Kind: "card", ID: fmt.Sprint(c.Number), Fields: []fsm.Field{
		{Name: "pays from", Value: string(paying.Wallet), Format: fsm.AsAccount},
	}}, c.Number, c.Account)
	use.IsRepeatable = true
	return identity.RequireUseApproval(ctx, use)
}

// approveAccess is the same for the list of the cards that are to be made.
func (b Batch) approveAccess(ctx *fsm.Context) error {
	if !identity.ActsWithSeenKey(ctx) {
		return nil
	}
	use := identity.UseOf("see the data of the cards that are to be made", fsm.Object{Kind: "cards in production", Fields: []fsm.Field{
		{Name: "shown", Value: fmt.Sprint(b.Cards)},
	}}, b.Cards)
	use.IsRepeatable = true
	return identity.RequireUseApproval(ctx, use)
}
