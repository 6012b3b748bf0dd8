package custody

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/custody/address"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Order is the input of Request.
type Order struct {
	Terms   Terms   `cbor:"1,keyasint"`
	Parties Parties `cbor:"2,keyasint"`

	// Unclaimed is the account whose money staff order out in its owner's place.
	Unclaimed store.ID `cbor:"3,keyasint,omitempty" since:"5"`
}

// CustomerRejects are the rejections of a Request that is not for unclaimed money.
var CustomerRejects = rbac.Rejections.And(ErrAsset, ErrAddress, ErrAmount, ErrBeneficiary, funds.ErrKYCRequired, funds.ErrLimit, funds.ErrInsufficient, wallet.ErrInactive)

// Request holds amount and fee of a withdrawal of the acting customer, or the amount of one of unclaimed money.
var Request = fsm.Command[Order, Withdrawal]{
	Name:    "custody.request/1",
	Rejects: CustomerRejects.And(payment.ErrNotUnclaimed, identity.ErrSecondPerson),
	Words:   fsm.Words{Title: "Withdrawal request"},
}

func request(ctx *fsm.Context, c Order) (w Withdrawal, err error) {
	t := c.Terms
	w = Withdrawal{ID: ctx.NewID("wd"), User: store.ID(ctx.Actor.ID), Terms: t, Fee: feeOf(ctx, t.Asset), CreatedAt: ctx.Now}
	n, _ := NetworkAt(ctx, t.Network)
	w.Finality = n.Confirmations
	w.Transaction, err = w.hold(ctx, c.Unclaimed)
	if err != nil {
		return w, err
	}
	screening.Ask(ctx, w.Ref())
	w.Approvals.Required = int64(asset.People(ctx, t.Amount, t.Asset))
	w.Transfer, err = travel(ctx, Movement{Withdrawal: w.ID, Asset: t.Asset, Network: t.Network, Amount: t.Amount, Parties: c.Parties})
	switch w.TravelOpen = w.Transfer != ""; {
	case !w.TravelOpen:
		w.awaitSignatures(ctx)
	case t.Beneficiary == "":
		return w, ErrBeneficiary.With(fsm.Text("field", "beneficiary"), fsm.Text("reason", "is required for this amount"))
	default:
		w.become(ctx, AwaitingTravelRule)
	}
	return w, err
}

func (w *Withdrawal) hold(ctx *fsm.Context, unclaimed store.ID) (transaction store.ID, err error) {
	if unclaimed != "" {
		return w.holdUnclaimed(ctx, unclaimed)
	}
	if err := cmp.Or(rbac.RequestWithdrawal.Require(ctx), w.checkTerms(ctx)); err != nil {
		return "", err
	}
	return w.outflow().Hold(ctx)
}

func (w *Withdrawal) checkTerms(r store.Reader) error {
	t := &w.Terms
	if _, err := networkOf(t.Network, t.Asset); err != nil {
		return err
	}
	fault := w.destination(r).Fault()
	if LegacyPaysDeadEnds(r) {
		fault = w.destination(r).legacyFault()
	}
	switch {
	case fault != "":
		return refuseDestination(fault)
	case t.Amount <= 0 || t.Amount > ledger.MaxAmount-w.Fee:
		return ErrAmount.With(fsm.Text("field", "amount"))
	}
	return nil
}

func (w *Withdrawal) destination(r store.Reader) Destination {
	to, err := address.Parse(w.Terms.Network, w.Terms.To)
	own := err == nil && addresses.Has(r, store.Text(to))
	return Destination{Network: w.Terms.Network, Address: w.Terms.To, Own: own}
}

func refuseDestination(fault string) error {
	return ErrAddress.With(fsm.Text("field", "to_address"), fsm.Text("reason", fault))
}

func (w *Withdrawal) awaitSignatures(ctx *fsm.Context) {
	w.ExpiresAt = ctx.Now.Add(store.Day)
	w.become(ctx, AwaitingSignatures)
}

// feeOf is what a withdrawal costs, cut to minor units.
func feeOf(r store.Reader, currency string) ledger.Amount {
	for _, f := range settings.WithdrawalFees.Of(r) {
		if f.Currency == currency {
			return ledger.Amount(f.Billionths / tenTo(settings.FigureDecimals-money.Decimals(currency)).Int64())
		}
	}
	return 0
}
