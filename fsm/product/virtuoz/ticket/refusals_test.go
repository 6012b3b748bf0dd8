package ticket_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/product/virtuoz/ticket"
	"coffer/store"
)

func refusal[In any](c fsm.Command[In, ticket.Extended], want *fsm.Rejection, prepare func(desk) In) bank.Refusal {
	return bank.On(c.Name, want.Code, func(b *bank.Bank) error { return bank.Submit(b, c, prepare(newDesk(b))) })
}

// withoutFactor lets staff act who owe a second factor.
func withoutFactor[In any](d desk) (in In) {
	d.Set("VIRTUOZ_STAFF_MFA_REQUIRED", "true")
	novice := identity.Subject{Tenant: identity.VirtuOZ, User: d.Join("novice")}
	bank.By(d.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: novice, Role: rbac.Support})
	d.LogIn(fsm.Actor{ID: string(novice.User)})
	return in
}

// ofThreads are the refusals of all commands that extend one.
func ofThreads[In any](c fsm.Command[In, ticket.Extended], input func(ticket.Addition) In) []bank.Refusal {
	return []bank.Refusal{
		refusal(c, identity.ErrWeakSession, withoutFactor),
		refusal(c, identity.ErrForbidden, func(d desk) In { d.Staff("audrey", rbac.Auditor); return input(d.opens("")) }),
		refusal(c, ticket.ErrNotFound, func(desk) In { return input(ticket.Addition{Ticket: "tkt_0"}) }),
		refusal(c, ticket.ErrFull, func(d desk) In { return input(d.fills()) }),
	}
}

func TestEveryRejectionOfTicketsIsReached(t *testing.T) {
	bank.CheckRefusals(t, "ticket.", slices.Concat(
		ofThreads(ticket.AddComment, func(a ticket.Addition) ticket.NewComment { return ticket.NewComment{Addition: a} }),
		ofThreads(ticket.AddNote, func(a ticket.Addition) ticket.NewNote { return ticket.NewNote{Addition: a} }),
		ofThreads(ticket.AddLink, func(a ticket.Addition) ticket.NewLink { return ticket.NewLink{Addition: a} }),
		[]bank.Refusal{
			refusal(ticket.Create, identity.ErrWeakSession, withoutFactor),
			refusal(ticket.Create, identity.ErrNoUser, func(desk) ticket.Request { return ticket.Request{Requester: "usr_0"} }),
			refusal(ticket.Create, ticket.ErrStaffOnly, func(d desk) ticket.Request { d.As(d.ann); return ticket.Request{Priority: ticket.Urgent} }),
			refusal(ticket.Create, identity.ErrForbidden, func(d desk) ticket.Request {
				d.Staff("audrey", rbac.Auditor)
				return ticket.Request{Requester: store.ID(d.ann.ID)}
			}),
			refusal(ticket.AddComment, ticket.ErrStaffOnly, func(d desk) ticket.NewComment {
				d.As(d.ann)
				return ticket.NewComment{Addition: d.opens(""), Status: ticket.Solved}
			}),
			refusal(ticket.AddNote, ticket.ErrAssignee, func(d desk) ticket.NewNote {
				return ticket.NewNote{Addition: d.opens(""), Assignee: store.ID(d.ann.ID)}
			}),
		},
	))
}
