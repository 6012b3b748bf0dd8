// Package ticket is the helpdesk of VirtuOZ. All texts of a ticket are encrypted under
// the key of its requester, and are erased with it.
package ticket

import (
	"coffer/fsm"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Status says whose turn it is. Staff may set any; a requester's comment opens the ticket.
type Status string

// The states of a ticket.
const (
	Open    Status = "open"    // waits for staff
	Pending Status = "pending" // waits for the requester
	Solved  Status = "solved"
)

// Ticket is one request for help, without its thread.
type Ticket struct {
	ID        store.ID      `cbor:"1,keyasint"`
	Number    uint64        `cbor:"2,keyasint"`
	Subject   string        `cbor:"3,keyasint"` // encrypted
	Category  string        `cbor:"4,keyasint"`
	Priority  Priority      `cbor:"5,keyasint"`
	Status    Status        `cbor:"6,keyasint"`
	Requester store.ID      `cbor:"7,keyasint"`
	Assignee  store.ID      `cbor:"8,keyasint,omitempty"`
	CreatedAt store.Time    `cbor:"9,keyasint"`
	UpdatedAt store.Time    `cbor:"10,keyasint"`           // as far as the requester may know
	RepliedAt store.Time    `cbor:"11,keyasint,omitempty"` // the first comment of staff
	StoppedAt store.Time    `cbor:"12,keyasint,omitempty"` // since when it is not open
	Stopped   int64         `cbor:"13,keyasint,omitempty"` // microseconds of the stops before
	Entries   uint64        `cbor:"14,keyasint"`           // length of its thread
	Questions uint64        `cbor:"15,keyasint,omitempty"` // how many of them the requester has written
	Trail     history.Trail `cbor:"16,keyasint"`
}

var tickets = store.NewTable("ticket.tickets", func(t *Ticket) store.ID { return t.ID })

// ErrNotFound also answers who may not see a ticket.
var ErrNotFound = fsm.Reject(fsm.NotFound, "ticket_not_found")

// Get returns the ticket of an id.
func Get(r store.Reader, id store.ID) (Ticket, bool) { return tickets.Get(r, id) }

// SeesAll tells that a role reads the tickets of others.
func SeesAll(role string) bool { return role == rbac.Auditor || rbac.WorkTickets.Grants(role) }

// Find returns a ticket to somebody who may see it.
func Find(r store.Reader, who fsm.Actor, id store.ID) (Ticket, error) {
	t, ok := Get(r, id)
	if !ok || t.Requester != store.ID(who.ID) && !SeesAll(rbac.Role(r, who)) {
		return Ticket{}, ErrNotFound
	}
	return t, nil
}

func (t *Ticket) record(ctx *fsm.Context, kind history.Kind, change string) {
	if kind == history.TicketUpdated {
		t.UpdatedAt = ctx.Now
	}
	t.Trail.Record(ctx, history.Event{
		Kind: kind, Object: t.ID, Owner: t.Requester, Status: string(t.Status),
		Facts: []fsm.Detail{fsm.Text("change", change), fsm.Text("priority", string(t.Priority))},
	})
}

// Replay compares a ticket with its events.
func (t Ticket) Replay(r store.Reader) *history.Replay {
	p := t.Trail.Replay(r)
	e, _ := p.Latest(history.TicketUpdated)
	p.Compare("status", e.Status, string(t.Status))
	p.Compare("priority", e.Fact("priority").Text, string(t.Priority))
	return p
}
