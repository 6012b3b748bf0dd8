package ticket

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/serial"
	"coffer/store"
)

const numbers serial.Kind = "ticket"

// ErrStaffOnly refuses a choice that the caller's role does not have. It names the field.
var ErrStaffOnly = fsm.Reject(fsm.Invalid, "ticket_choice_of_staff")

func staffOnly(field string) error {
	return ErrStaffOnly.With(fsm.Text("field", field), fsm.Text("reason", "is a choice of staff"))
}

// Request is the input of Create.
type Request struct {
	Subject   string   `cbor:"1,keyasint"` // encrypted
	Body      string   `cbor:"2,keyasint"` // encrypted
	Category  string   `cbor:"3,keyasint,omitempty"`
	Priority  Priority `cbor:"4,keyasint,omitempty"`
	Requester store.ID `cbor:"5,keyasint,omitempty"` // the actor when empty
}

// Create opens a ticket whose first comment is the body. That is no reply, whoever writes it.
var Create = fsm.Command[Request, Extended]{
	Name: "ticket.create/1", Rejects: rbac.UseHelpdesk.Rejections().And(ErrStaffOnly, identity.ErrNoUser),
	Words: fsm.Words{Title: "New ticket", Act: "open a ticket for {user:Requester}", Group: "customers"},
}

func create(ctx *fsm.Context, c Request) (Extended, error) {
	c.Requester = cmp.Or(c.Requester, store.ID(ctx.Actor.ID))
	if err := cmp.Or(rbac.UseHelpdesk.Require(ctx), c.check(ctx)); err != nil {
		return Extended{}, err
	}
	t := Ticket{
		ID: ctx.NewID("tkt"), Number: numbers.Next(ctx), Subject: c.Subject, Category: cmp.Or(c.Category, "general"),
		Priority: cmp.Or(c.Priority, Normal), Requester: c.Requester, CreatedAt: ctx.Now,
	}
	if err := t.add(ctx, Entry{Kind: Comment, Text: c.Body}, Open); err != nil {
		return Extended{}, err
	}
	t.record(ctx, history.TicketUpdated, "opened")
	return t.save(ctx, 0), nil
}

func (c *Request) check(ctx *fsm.Context) error {
	role, own := rbac.Role(ctx, ctx.Actor), c.Requester == store.ID(ctx.Actor.ID)
	switch _, known := identity.Active(ctx, identity.VirtuOZ, c.Requester); {
	case role == rbac.Customer && c.Priority == Urgent:
		return staffOnly("priority")
	case role == rbac.Customer && !own:
		return staffOnly("requester_user_id")
	case role == rbac.Auditor && !own:
		return identity.ErrForbidden
	case !known:
		return identity.ErrNoUser
	}
	return nil
}
