package payment

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Addressed is the input of SupplyAddress.
type Addressed struct {
	Tenant  string   `cbor:"1,keyasint"`
	Payout  store.ID `cbor:"2,keyasint"`
	Address string   `cbor:"3,keyasint"` // encrypted; see Outgoing.Address
}

// SupplyAddress sets or replaces the payee's address of a payout that is not in a batch yet. It also removes the payout from
// the list of those that exports have left out. A later export may list it again for another cause.
var SupplyAddress = fsm.Command[Addressed, Payment]{
	Name: "payment.supply_address/1", Since: 4, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoPayout, ErrPayoutState},
	Words: fsm.Words{
		RequestTitle: "Address of a payee",
		Act:          "give the payee of {payout:Payout} an address",
		Button:       "Supply the address",
		Warning:      "This address replaces any postal address that the payee has in this payout. The payee’s name and bank account do not change.",
		Group:        "money",
	},
	Guard: fsm.Guard[Addressed]{
		Operators: func(r store.Reader, _ Addressed) bool { return !legacyReaddressesAlone(r) },
		Roles:     []string{identity.Treasurer},
		Staff:     addressRule,
	},
}

func addressRule(r store.Reader, name string, c Addressed) (fsm.Rule, error) {
	return PayoutRule(r, name, c.Payout, (*Payment).Undispatched)
}

func supplyAddress(ctx *fsm.Context, c Addressed) (Payment, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return Payment{}, fsm.ErrNotPermitted
	}
	p, found := Get(ctx, c.Tenant, c.Payout)
	if !found || p.Direction != Out {
		return Payment{}, ErrNoPayout
	}
	if !p.Undispatched() {
		return Payment{}, ErrPayoutState.With(fsm.Text("currentStatus", string(p.Status)))
	}
	p.Out.Address = c.Address
	p.save(ctx)
	row, listed := omissions.Get(ctx, store.Text(p.holder()))
	if listed {
		row.Payouts = slices.DeleteFunc(slices.Clone(row.Payouts), func(o Omission) bool { return o.Payout == p.ID })
		omissions.Put(ctx, row)
	}
	return p, nil
}
