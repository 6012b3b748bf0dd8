package custody

import (
	"cmp"
	"strings"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/member"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

type query struct {
	wire.Page
	Status custody.Status `query:"status" validate:"omitempty,oneof=awaiting_travel_rule requested signed cancelling broadcast confirmed rolled_back"`
	User   store.ID       `query:"user" validate:"max=100" doc:"For staff: one customer"`
}

func (a area) list(c *api.Call, in query) (out wire.List[Withdrawal], err error) {
	err = c.Read(func(v *store.View) error {
		viewer := ViewerOf(v, c.Actor(), a.Personal.In(v).Text)
		if !viewer.staff {
			in.User = cmp.Or(in.User, store.ID(c.Actor().ID))
		}
		if _, known := member.Get(v, in.User); in.User != "" && !known || !custody.Sees(v, c.Actor(), in.User) {
			return identity.ErrNoUser
		}
		out = wire.ListOf(custody.Withdrawals(v, custody.Filter{User: in.User, Status: in.Status}, in.Cursor.Store()), in.Page, viewer.Show)
		return nil
	})
	return out, err
}

type subject struct {
	ID store.ID `path:"withdrawal_id" validate:"id"`
}

func (a area) get(c *api.Call, in subject) (out Withdrawal, err error) {
	err = c.Read(func(v *store.View) error {
		w, ok := custody.GetWithdrawal(v, in.ID)
		if !ok || !custody.Sees(v, c.Actor(), w.User) {
			return custody.ErrNotFound
		}
		out = ViewerOf(v, c.Actor(), a.Personal.In(v).Text).Show(w)
		return nil
	})
	return out, err
}

type signature struct {
	subject
	Digest string `json:"digest" validate:"required,max=128" doc:"Of what the signer saw"`
}

func (a area) sign(c *api.Call, in signature) (Withdrawal, error) {
	_, viewer, err := a.prepare(c, in.ID)
	if err != nil {
		return Withdrawal{}, err
	}
	w, err := custody.Sign.Submit(c, a.Proposer, custody.Signature{ID: in.ID, Digest: strings.ToLower(in.Digest)})
	return viewer.Show(w), err
}

type rollback struct {
	subject
	Reason string `json:"reason" mod:"trim" validate:"required,max=500" doc:"The customer reads it"`
}

func (a area) rollBack(c *api.Call, in rollback) (Withdrawal, error) {
	key, viewer, err := a.prepare(c, in.ID)
	if err != nil {
		return Withdrawal{}, err
	}
	order := custody.Rollback{ID: in.ID, Reason: key.Seal(in.Reason)}
	if err := c.Read(func(v *store.View) error { order.Epoch = fsm.RestoredEpoch(v); return nil }); err != nil {
		return Withdrawal{}, err
	}
	w, err := custody.RollBack.Submit(c, a.Proposer, order)
	return viewer.Show(w), err
}
