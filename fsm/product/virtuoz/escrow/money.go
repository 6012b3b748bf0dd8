package escrow

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Subject names the contract of a command.
type Subject struct {
	ID store.ID `cbor:"1,keyasint"`
}

// Fund moves the whole amount from the buyer into escrow.
var Fund = fsm.Command[Subject, Shown]{
	Name: "escrow.fund/1", Rejects: rejectionsOf(rbac.UseEscrow).And(funds.ErrKYCRequired, funds.ErrLimit, funds.ErrInsufficient, wallet.ErrInactive),
	Words: fsm.Words{Title: "Payment into escrow"},
}

func fund(ctx *fsm.Context, s Subject) (Shown, error) {
	c, _, err := begin(ctx, rbac.UseEscrow, s.ID, history.EscrowFunded)
	if err != nil {
		return Shown{}, err
	}
	if c.FundBy() <= ctx.Now { // whether the leader has noticed or not
		return Shown{}, member.InState(Cancelled)
	}
	if err := funds.WithinEscrowLimit(ctx, c.Buyer, c.Terms.Amount, c.Terms.Currency); err != nil {
		return Shown{}, err
	}
	if c.barred(ctx) {
		return Shown{}, funds.ErrLimit
	}
	tx, err := funds.Lock(ctx, c.stake())
	if err != nil {
		return Shown{}, err
	}
	c.advance(ctx, history.EscrowFunded, tx.Height)
	return Show(ctx, c, ctx.Now), nil
}

// Release pays the seller. A self-held contract pays the buyer back, free of charge.
var Release = fsm.Command[Subject, Shown]{
	Name: "escrow.release/1", Rejects: rejectionsOf(rbac.UseEscrow).And(funds.ErrLimit, wallet.ErrInactive),
	Words: fsm.Words{Title: "Release from escrow"},
}

func release(ctx *fsm.Context, s Subject) (Shown, error) {
	c, _, err := begin(ctx, rbac.UseEscrow, s.ID, history.EscrowReleased)
	if err != nil {
		return Shown{}, err
	}
	if c.barred(ctx) {
		return Shown{}, funds.ErrLimit
	}
	shares := funds.Shares{Type: funds.EscrowRelease, Seller: c.Terms.Amount}
	if c.Seller == "" {
		shares.Buyer, shares.Seller = c.Terms.Amount, 0
	}
	return c.payOut(ctx, history.EscrowReleased, shares)
}

// barred tells that the acting party may give the other one no money now: that one, or an
// accomplice, could have taken the account over.
func (c *Contract) barred(ctx *fsm.Context) bool {
	return c.Seller != "" && member.Barred(ctx, store.ID(ctx.Actor.ID), ctx.Now)
}

func (c *Contract) stake() funds.Stake {
	return funds.Stake{Escrow: c.ID, Buyer: c.Buyer, Seller: c.Seller, Amount: c.Terms.Amount, Currency: c.Terms.Currency, Description: c.Terms.Title}
}

// basisPoint is one in parts per million.
const basisPoint = 100

// payOut ends a contract that holds money. The fee comes out of the seller's share.
func (c *Contract) payOut(ctx *fsm.Context, event history.Kind, shares funds.Shares, facts ...fsm.Detail) (Shown, error) {
	fee, err := ledger.Share(shares.Seller, c.FeeBPS*basisPoint, ledger.Down)
	if err != nil {
		return Shown{}, err
	}
	c.Fee, shares.Fee = fee, fee
	tx, err := funds.Unlock(ctx, c.stake(), shares)
	if err != nil {
		return Shown{}, err
	}
	c.advance(ctx, event, tx.Height, facts...)
	return Show(ctx, *c, ctx.Now), nil
}
