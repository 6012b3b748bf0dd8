package helpdesk

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/ticket"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/http/virtuoz/events"
	"coffer/store"
)

// writing is a reading with the key of the requester.
type writing struct {
	reading
	key *secret.Key
}

// show adds the result of a command to what was read before it.
func (w *writing) show(done ticket.Extended, err error) (Ticket, error) {
	if err != nil {
		return Ticket{}, err
	}
	w.extend(done.Unseen, w.key.Text)
	w.now = w.thread[len(w.thread)-1].At
	return w.full(&done.Ticket), nil
}

type ticketRequest struct {
	Subject   string          `json:"subject" mod:"trim" validate:"required,max=200"`
	Body      string          `json:"body" mod:"trim" validate:"required,max=10000"`
	Category  string          `json:"category" validate:"omitempty,oneof=general account payment escrow kyc crypto integration" doc:"general by default"`
	Priority  ticket.Priority `json:"priority" validate:"omitempty,oneof=low normal high urgent" doc:"normal by default; urgent is for staff"`
	Requester store.ID        `json:"requester_user_id" validate:"omitempty,id" doc:"For staff who write in somebody's place"`
}

func (a area) create(c *api.Call, in ticketRequest) (Ticket, error) {
	var w writing
	requester := cmp.Or(in.Requester, store.ID(c.Actor().ID))
	err := c.Read(func(v *store.View) (err error) {
		seen := a.viewer(c, v)
		seen.name(requester)
		w.reading = seen.reading
		w.key, err = a.Personal.Find(v, requester)
		return err
	})
	if err != nil {
		return Ticket{}, err
	}
	w.subject = in.Subject
	return w.show(ticket.Create.Submit(c, a.Proposer, ticket.Request{
		Subject: w.key.Seal(in.Subject), Body: w.key.Seal(in.Body), Category: in.Category, Priority: in.Priority, Requester: requester,
	}))
}

// add reads a ticket, and extends it by a text. The command's input is made within the view.
func add[In any](a area, c *api.Call, command fsm.Command[In, ticket.Extended], id store.ID, text string, input func(*viewer, ticket.Addition) (In, error)) (Ticket, error) {
	var w writing
	var in In
	err := a.read(c, id, func(seen *viewer, t *ticket.Ticket) (err error) {
		if w.key, err = a.Personal.Find(seen.view, t.Requester); err != nil {
			return err
		}
		in, err = input(seen, ticket.Addition{Ticket: id, Text: w.key.Seal(text), Seen: t.Entries})
		w.reading = seen.reading
		return err
	})
	if err != nil {
		return Ticket{}, err
	}
	return w.show(command.Submit(c, a.Proposer, in))
}

type commentRequest struct {
	ticketPath
	Body   string        `json:"body" mod:"trim" validate:"required,max=10000"`
	Status ticket.Status `json:"status" validate:"omitempty,oneof=open pending solved" doc:"For staff"`
}

func (a area) comment(c *api.Call, in commentRequest) (Ticket, error) {
	return add(a, c, ticket.AddComment, in.Ticket, in.Body, func(_ *viewer, to ticket.Addition) (ticket.NewComment, error) {
		return ticket.NewComment{Addition: to, Status: in.Status}, nil
	})
}

type internalNoteRequest struct {
	commentRequest
	Priority ticket.Priority `json:"priority" validate:"omitempty,oneof=low normal high urgent"`
	Assignee store.ID        `json:"assignee_user_id" validate:"omitempty,id"`
}

func (a area) note(c *api.Call, in internalNoteRequest) (Ticket, error) {
	return add(a, c, ticket.AddNote, in.Ticket, in.Body, func(seen *viewer, to ticket.Addition) (ticket.NewNote, error) {
		seen.name(in.Assignee)
		return ticket.NewNote{Addition: to, Status: in.Status, Priority: in.Priority, Assignee: in.Assignee}, nil
	})
}

type contextLinkRequest struct {
	ticketPath
	Type  history.Aggregate `json:"type" validate:"required,oneof=escrow transaction withdrawal user"`
	ID    store.ID          `json:"id" validate:"required,id"`
	Label string            `json:"label" mod:"trim" validate:"max=120"`
}

func (a area) link(c *api.Call, in contextLinkRequest) (Ticket, error) {
	return add(a, c, ticket.AddLink, in.Ticket, in.Label, func(seen *viewer, to ticket.Addition) (ticket.NewLink, error) {
		if !(events.Address{Type: in.Type, ID: in.ID}).Exists(seen.view, c.Actor()) {
			return ticket.NewLink{}, ticket.ErrNotFound.With(fsm.Text("field", "id"))
		}
		return ticket.NewLink{Addition: to, Type: string(in.Type), Object: in.ID}, nil
	})
}
