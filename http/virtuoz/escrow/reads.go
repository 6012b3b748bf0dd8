package escrow

import (
	"encoding/binary"
	"strings"

	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/virtuoz/events"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

func (a *area) readRoutes() []api.Route {
	return []api.Route{
		api.Get("/escrow/contracts", a.own, api.Spec{Summary: "Contracts in which the caller takes part", Permission: rbac.UseEscrow}),
		api.Get("/escrow/contracts/{escrow_id}", a.one, api.Spec{Summary: "One contract in full", Permission: rbac.ReadEscrow, Rejections: notFound}),
		api.Get("/escrow/contracts/{escrow_id}/history", past, api.Spec{
			Summary: "What happened to a contract, oldest first", Permission: rbac.ReadEscrow, Rejections: notFound,
		}),
		api.Get("/admin/escrow/contracts", a.all, api.Spec{
			Summary: "All contracts; open disputes as work list", Description: "With status=disputed the longest open comes first.", Permission: rbac.ListEscrows,
		}),
	}
}

// people reads for the caller. Staff read the texts of closed accounts as long as they are kept.
func (a *area) people(c *api.Call, v *store.View) *personal.Reader {
	people := a.Personal.In(v)
	people.Auditor = rbac.IsStaff(v, c.Actor())
	return people
}

func (a *area) showIn(c *api.Call, v *store.View) func(escrow.Contract) Escrow {
	people, now := a.people(c, v), store.TimeOf(c.Time())
	return func(contract escrow.Contract) Escrow {
		return Show(escrow.Show(v, contract, now), c.Actor(), people.Text)
	}
}

func (a *area) one(c *api.Call, in contractPath) (out Escrow, err error) {
	err = read(c, in.ID, func(v *store.View, contract *escrow.Contract, _ escrow.Side) error {
		out = a.showIn(c, v)(*contract)
		return nil
	})
	return out, err
}

type ownRequest struct {
	Status escrow.Status `query:"status" validate:"omitempty,oneof=created funded disputed released resolved cancelled"`
	wire.Page
}

func (a *area) own(c *api.Call, in ownRequest) (out wire.List[Escrow], err error) {
	err = c.Read(func(v *store.View) error {
		rows := escrow.List(v, escrow.Filter{Party: store.ID(c.Actor().ID), Status: in.Status}, in.Cursor.Store())
		out = wire.ListOf(rows, in.Page, a.showIn(c, v))
		return nil
	})
	return out, err
}

type allRequest struct {
	User store.ID `query:"user" validate:"omitempty,id" doc:"Buyer or seller"`
	ownRequest
}

func (a *area) all(c *api.Call, in allRequest) (out wire.List[Escrow], err error) {
	err = c.Read(func(v *store.View) error {
		rows := escrow.List(v, escrow.Filter{Party: in.User, Status: in.Status}, in.Cursor.Store())
		if in.Status == escrow.Disputed {
			rows = escrow.Queue(v, in.User, in.Cursor.Store())
		}
		out = wire.ListOf(rows, in.Page, a.showIn(c, v))
		return nil
	})
	return out, err
}

type pageRequest struct {
	ID store.ID `path:"escrow_id" validate:"id"`
	wire.Page
}

type contractEvent struct {
	Event string      `json:"event" doc:"As in the event stream, without escrow."`
	At    api.Time    `json:"at"`
	By    escrow.Side `json:"by" validate:"oneof=buyer seller staff system"`
	Data  events.Data `json:"data" validate:"object"`
}

// past pages by the sequence number of the last event shown.
func past(c *api.Call, in pageRequest) (out wire.List[contractEvent], err error) {
	last, length := binary.Uvarint(in.Cursor)
	if length != len(in.Cursor) {
		return out, store.ErrCursor
	}
	err = read(c, in.ID, func(v *store.View, contract *escrow.Contract, _ escrow.Side) error {
		for _, e := range contract.Trail.Page(v, last, in.Size()) {
			name := strings.TrimPrefix(string(e.Kind), "escrow.")
			out.Items, last = append(out.Items, contractEvent{name, api.Time(e.At), contract.SideOf(e.ActorKind, e.Actor), events.DataOf(&e)}), e.Sequence
		}
		if last < contract.Trail.Count {
			out.Next = wire.Text(store.Cursor(binary.AppendUvarint(nil, last)).String())
		}
		return nil
	})
	return out, err
}
