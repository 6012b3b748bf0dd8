package donation

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

// Return is the input of RefundDonation.
type Return struct {
	ID      store.ID       `cbor:"1,keyasint"`
	Reason  string         `cbor:"2,keyasint"` // encrypted
	Booking wallet.Booking `cbor:"3,keyasint"`
}

// Returned is a donation that went back.
type Returned struct {
	Donation    Donation      `cbor:"1,keyasint"`
	Transaction string        `cbor:"2,keyasint"` // as the donor knows it
	Entry       string        `cbor:"3,keyasint"`
	Total       ledger.Amount `cbor:"4,keyasint"` // that the campaign has raised without it
}

// RefundDonation gives a donation back to its donor, and to its pool what that had
// added. Both or nothing: a treasury that was paid out may lack the money.
var RefundDonation = fsm.Command[Return, Returned]{
	Name:    "donation.refund/1",
	Rejects: fsm.Rejections{identity.ErrForbidden, identity.ErrSecondPerson, ErrNoDonation, ErrRefunded, ErrTreasury, wallet.ErrInactive},
	Words: fsm.Words{
		RequestTitle: "Refund of a donation",
		Act:          "refund donation {ID}",
		Button:       "Refund {sum}",
		Warning:      "The money moves at once.",
		Group:        "money",
	},
}

func refund(ctx *fsm.Context, c Return) (Returned, error) {
	if !identity.Holds(ctx, ctx.Actor, identity.QGoodAdmin) {
		return Returned{}, identity.ErrForbidden
	}
	d, from, ok := Receipt(ctx, ctx.Actor, c.ID)
	if !ok || ledger.Erased(ctx, d.Transaction) {
		return Returned{}, ErrNoDonation
	}
	for _, user := range [...]store.ID{d.Donor, from.Organizer} {
		if err := kyc.Unconcerned(ctx, user); err != nil {
			return Returned{}, err
		}
	}
	if d.RefundedAt != 0 || d.IsShared {
		return Returned{}, ErrRefunded
	}
	if err := from.holds(d.whole()); err != nil {
		return Returned{}, err
	}
	if screening.Stops(ctx, from.Organizer) { // The treasury is owed to them.
		return Returned{}, wallet.ErrInactive
	}
	given, _ := ledger.Find(ctx, d.Transaction)
	done, err := wallet.GiveBackFrom(ctx, wallet.Operation{
		Kind: "refund", Action: "donation_refunded", Event: "wallet.refunded", Uncounted: true,
		Payer:  wallet.Side{System: ledger.Treasury, Rail: string(from.ID)},
		Payee:  wallet.Side{Missing: wallet.ErrNotFound, Inactive: wallet.ErrInactive, Fact: true, Notice: "refund_issued"},
		Public: d.members(), Facts: []fsm.Detail{fsm.Text("reason", c.Reason)},
	}, &given, wallet.Transfer{Memo: c.Reason, Booking: c.Booking})
	if err != nil {
		return Returned{}, err
	}
	if err := d.takeBack(ctx, &from, c.Booking.Module, d.Match); err != nil {
		return Returned{}, err
	}
	if err := d.count(ctx, &from, -1); err != nil {
		return Returned{}, err
	}
	limits.TakeBack(ctx, d.Donor, d.CreatedAt, limits.CapAmount(ctx, int64(d.Amount), d.Currency))
	d.RefundedAt = ctx.Now
	donations.Put(ctx, d)
	campaigns.Put(ctx, from)
	return Returned{Donation: d, Transaction: done.Transaction, Entry: done.Entry, Total: from.Raised}, nil
}
