package escrow

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/settings"
	"coffer/store"
)

// Rejections of what makes no sense. They name the field at fault.
var (
	ErrCounterparty = fsm.Reject(fsm.Invalid, "counterparty_invalid")
	ErrAmount       = fsm.Reject(fsm.Invalid, "escrow_amount_invalid")
)

// Draft is the input of Create.
type Draft struct {
	Terms        Terms  `cbor:"1,keyasint"`
	Counterparty string `cbor:"2,keyasint,omitempty"` // keyed hash of a confirmed address
	Selling      bool   `cbor:"3,keyasint,omitempty"` // the counterparty buys
}

// Create draws up a contract. A seller learns nothing of the buyer's limit: funding checks it.
var Create = fsm.Command[Draft, Shown]{
	Name:    "escrow.create/1",
	Rejects: rbac.UseEscrow.Rejections().And(ErrAmount, ErrCounterparty, funds.ErrKYCRequired, funds.ErrLimit),
	Words:   fsm.Words{Title: "New contract"},
}

func create(ctx *fsm.Context, d Draft) (Shown, error) {
	if err := rbac.UseEscrow.Require(ctx); err != nil {
		return Shown{}, err
	}
	if _, known := asset.Find(d.Terms.Currency); !known || d.Terms.Amount <= 0 || d.Terms.Amount > ledger.MaxAmount {
		return Shown{}, ErrAmount.With(fsm.Text("field", "amount"))
	}
	other, err := d.counterparty(ctx)
	if err != nil {
		return Shown{}, err
	}
	c := Contract{
		ID: ctx.NewOrderedID("esc"), Buyer: store.ID(ctx.Actor.ID), Seller: other, Terms: d.Terms,
		FeeBPS: settings.EscrowFee.Of(ctx), CreatedAt: ctx.Now,
	}
	if d.Selling {
		c.Buyer, c.Seller = c.Seller, c.Buyer
	} else if err := funds.WithinEscrowLimit(ctx, c.Buyer, c.Terms.Amount, c.Terms.Currency); err != nil {
		return Shown{}, err
	}
	c.advance(ctx, history.EscrowCreated, 0)
	return Show(ctx, c, ctx.Now), nil
}

// counterparty is nobody for a self-held contract. All who cannot be one are refused alike.
func (d *Draft) counterparty(ctx *fsm.Context) (store.ID, error) {
	if d.Counterparty == "" && !d.Selling {
		return "", nil
	}
	m, _ := member.ByEmail(ctx, d.Counterparty)
	if m.Status != member.Active || m.Staff() || m.User.VerifiedAt == 0 || m.User.ID == store.ID(ctx.Actor.ID) {
		return "", ErrCounterparty.With(fsm.Text("field", "counterparty_email"), fsm.Text("reason", "must be the confirmed address of another customer"))
	}
	return m.User.ID, nil
}
