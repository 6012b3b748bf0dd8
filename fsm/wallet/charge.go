package wallet

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Rejections of charges.
var (
	ErrChargesSelf      = fsm.Reject(fsm.Invalid, "cannot_charge_own_wallet")
	ErrChargeCap        = fsm.Reject(fsm.Limited, "charge_amount_exceeds_max")
	ErrCustomerNotFound = fsm.Reject(fsm.NotFound, "customer_wallet_not_found")
	ErrCustomerInactive = fsm.Reject(fsm.Conflict, "customer_wallet_inactive")
	ErrNotAuthorized    = fsm.Reject(fsm.Forbidden, "payer_not_authorized")
)

// Charge is the input of ChargeCustomer.
type Charge struct {
	Customer  store.ID      `cbor:"1,keyasint"` // wallet
	Amount    ledger.Amount `cbor:"2,keyasint"`
	Currency  string        `cbor:"3,keyasint,omitempty"` // as the caller named it; empty for the wallet's
	Memo      string        `cbor:"4,keyasint,omitempty"`
	Reference string        `cbor:"5,keyasint,omitempty"` // the merchant's own key of it, for good
	Booking   Booking       `cbor:"6,keyasint"`
}

// ChargeCustomer moves money from a customer who lets it to the wallet of the acting
// merchant key. The customer bears the fee.
var ChargeCustomer = fsm.Command[Charge, Moved]{
	Name: "wallet.charge/1",
	Rejects: fsm.Rejections{ErrChargesSelf, ErrChargeCap, ErrCustomerNotFound, ErrCustomerInactive, ErrNotAuthorized, ErrInactive,
		ErrKYCRequired, ErrRefConflict, ledger.ErrInsufficient, ledger.ErrCurrency, ledger.ErrTooLarge, ledger.ErrUnfounded, identity.ErrScopeMissing},
	Words: fsm.Words{Title: "Charge"},
}

var charging = Operation{
	Kind: "settlement", Action: "merchant_charge", Event: "wallet.charged", Fee: true, Cap: ErrChargeCap, Agree: agrees,
	Payer: Side{Missing: ErrCustomerNotFound, Inactive: ErrCustomerInactive, Notice: "wallet_charged"},
	Payee: Side{Own: true, Missing: ErrNotFound, Inactive: ErrInactive, Notice: "payment_received"},
}

// agrees refuses what the payer's wallet does not let a merchant do.
func agrees(ctx *fsm.Context, c *Transfer) error {
	payer, _ := wallets.Get(ctx, c.From)
	if !payer.allows(ctx, c.To, c.Amount) {
		return ErrNotAuthorized
	}
	return nil
}

func charge(ctx *fsm.Context, c Charge) (Moved, error) {
	k, err := identity.AuthorizeKey(ctx, ctx.Actor, ScopeCharge, ctx.Now)
	if err != nil {
		return Moved{}, err
	}
	if _, own := Owned(ctx, k.Owner, c.Customer); own {
		return Moved{}, ErrChargesSelf
	}
	op := charging
	op.By, op.Private = k.Owner, []ledger.Member{ledger.Text("merchantKeyId", string(k.ID))}
	done, err := Move(ctx, &op, &Transfer{From: c.Customer, To: k.For, Amount: c.Amount, Currency: c.Currency, Memo: c.Memo, Reference: c.Reference, Booking: c.Booking})
	if refused, ok := fsm.AsRejection(err); ok {
		// Balance, limits and KYC of the customer are nothing for a merchant.
		return Moved{}, &fsm.Rejection{Kind: refused.Kind, Code: refused.Code}
	}
	if err == nil && !done.Repeated {
		sum := chargedOf(ctx, c.Customer, k.For)
		sum.Amount = saturate(sum.Amount, c.Amount)
		chargedSums.Put(ctx, sum)
	}
	return done, err
}

// ChargeOf returns a charge of a merchant's wallet, by the id that the merchant knows
// or by the merchant's reference.
func ChargeOf(r store.Reader, merchant store.ID, transaction, reference string) (ledger.Movement, bool) {
	if reference != "" {
		first, _ := paymentRefs.Get(r, store.PairOf(store.Text(charging.Kind), store.PairOf(merchant, store.Text(reference))))
		transaction = first.result().In
	}
	m, ok := ledger.Find(r, transaction)
	return m, ok && m.Account == merchant && IsCharge(&m)
}

// IsCharge tells a merchant's side of a charge from other movements.
func IsCharge(m *ledger.Movement) bool {
	return m.Kind == charging.Kind && m.Leg == 1 && !ledger.IsSystem(m.Legs[0].Account)
}
