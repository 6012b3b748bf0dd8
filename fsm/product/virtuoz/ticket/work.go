package ticket

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// find returns the ticket of an addition to an actor with a permission.
func (a *Addition) find(ctx *fsm.Context, p *rbac.Permission) (Ticket, error) {
	if err := p.Require(ctx); err != nil {
		return Ticket{}, err
	}
	return Find(ctx, ctx.Actor, a.Ticket)
}

// NewComment is the input of AddComment.
type NewComment struct {
	Addition Addition `cbor:"1,keyasint"`
	Status   Status   `cbor:"2,keyasint,omitempty"` // only from staff
}

// AddComment writes to the other side. One of the requester opens the ticket again.
var AddComment = fsm.Command[NewComment, Extended]{
	Name: "ticket.comment/1", Rejects: rbac.UseHelpdesk.Rejections().And(ErrNotFound, ErrStaffOnly, ErrFull),
	Words: fsm.Words{Title: "Reply to a ticket", Act: "answer ticket {ticket:Addition.Ticket}", Group: "customers"},
}

func addComment(ctx *fsm.Context, c NewComment) (Extended, error) {
	t, err := c.Addition.find(ctx, rbac.UseHelpdesk)
	if err != nil {
		return Extended{}, err
	}
	author, change := store.ID(ctx.Actor.ID), history.Answered
	switch own, works := author == t.Requester, rbac.WorkTickets.HeldBy(ctx, author); {
	case !works && !own:
		return Extended{}, identity.ErrForbidden
	case !works && c.Status != "":
		return Extended{}, staffOnly("status")
	case own:
		c.Status, change = cmp.Or(c.Status, Open), "commented"
	default:
		t.RepliedAt = cmp.Or(t.RepliedAt, ctx.Now)
	}
	if err := t.add(ctx, Entry{Kind: Comment, Text: c.Addition.Text}, c.Status); err != nil {
		return Extended{}, err
	}
	t.record(ctx, history.TicketUpdated, change)
	return t.save(ctx, c.Addition.Seen), nil
}

// NewNote is the input of AddNote. What is empty stays as it is.
type NewNote struct {
	Addition Addition `cbor:"1,keyasint"`
	Status   Status   `cbor:"2,keyasint,omitempty"`
	Priority Priority `cbor:"3,keyasint,omitempty"`
	Assignee store.ID `cbor:"4,keyasint,omitempty"`
}

// ErrAssignee refuses an assignee who cannot work on tickets.
var ErrAssignee = fsm.Reject(fsm.Invalid, "ticket_assignee_invalid")

// AddNote writes to colleagues. The requester learns only of a new status or priority.
var AddNote = fsm.Command[NewNote, Extended]{
	Name: "ticket.note/1", Rejects: rbac.WorkTickets.Rejections().And(ErrNotFound, ErrAssignee, ErrFull),
	Words: fsm.Words{
		Title: "Note on a ticket",
		Act:   "add an internal note to ticket {ticket:Addition.Ticket}",
		Group: "customers",
	},
}

func addNote(ctx *fsm.Context, c NewNote) (Extended, error) {
	t, err := c.Addition.find(ctx, rbac.WorkTickets)
	if err != nil {
		return Extended{}, err
	}
	if c.Assignee != "" && !rbac.WorkTickets.HeldBy(ctx, c.Assignee) {
		return Extended{}, ErrAssignee.With(fsm.Text("field", "assignee_user_id"), fsm.Text("reason", "must be staff who work on tickets"))
	}
	before := t
	if err := t.add(ctx, Entry{Kind: Note, Text: c.Addition.Text}, c.Status); err != nil {
		return Extended{}, err
	}
	t.Priority, t.Assignee = cmp.Or(c.Priority, t.Priority), cmp.Or(c.Assignee, t.Assignee)
	t.record(ctx, history.TicketNoted, "noted")
	if t.Status != before.Status || t.Priority != before.Priority {
		t.record(ctx, history.TicketUpdated, "triaged")
	}
	return t.save(ctx, c.Addition.Seen), nil
}

// NewLink is the input of AddLink. The caller has found the object; none is ever deleted.
type NewLink struct {
	Addition Addition `cbor:"1,keyasint"`
	Type     string   `cbor:"2,keyasint"`
	Object   store.ID `cbor:"3,keyasint"`
}

// AddLink shows colleagues what a ticket is about.
var AddLink = fsm.Command[NewLink, Extended]{
	Name: "ticket.link/1", Rejects: rbac.WorkTickets.Rejections().And(ErrNotFound, ErrFull),
	Words: fsm.Words{Title: "Link of a ticket", Act: "link {Object} to ticket {ticket:Addition.Ticket}", Group: "customers"},
}

func addLink(ctx *fsm.Context, c NewLink) (Extended, error) {
	t, err := c.Addition.find(ctx, rbac.WorkTickets)
	if err != nil {
		return Extended{}, err
	}
	if err := t.add(ctx, Entry{Kind: Link, Text: c.Addition.Text, Type: c.Type, Object: c.Object}, ""); err != nil {
		return Extended{}, err
	}
	t.record(ctx, history.TicketNoted, "linked")
	return t.save(ctx, c.Addition.Seen), nil
}
