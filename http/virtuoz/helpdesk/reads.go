package helpdesk

import (
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/product/virtuoz/ticket"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// viewer reads for a caller within one view.
type viewer struct {
	reading
	view   *store.View
	people *personal.Reader
}

// viewer lets staff read the texts of closed accounts as long as they are kept.
func (a area) viewer(c *api.Call, v *store.View) *viewer {
	people, staff := a.Personal.In(v), ticket.SeesAll(rbac.Role(v, c.Actor()))
	people.Auditor = staff
	return &viewer{reading{reader: store.ID(c.Actor().ID), staff: staff, now: store.TimeOf(c.Time()), names: map[store.ID]*string{}}, v, people}
}

// name looks up a user whom the reader may know.
func (w *viewer) name(user store.ID) {
	if u, ok := identity.Get(w.view, identity.VirtuOZ, user); ok && (w.staff || user == w.reader) {
		w.names[user] = wire.Text(w.people.Text(u.Name))
	}
}

func (w *viewer) readHead(t *ticket.Ticket) {
	w.subject = w.people.Text(t.Subject)
	w.name(t.Requester)
	w.name(t.Assignee)
}

// read finds a ticket of the caller and decrypts all of it.
func (a area) read(c *api.Call, id store.ID, look func(*viewer, *ticket.Ticket) error) error {
	return c.Read(func(v *store.View) error {
		t, err := ticket.Find(v, c.Actor(), id)
		if err != nil {
			return err
		}
		w := a.viewer(c, v)
		w.readHead(&t)
		w.extend(t.Thread(v, 0), w.people.Text)
		return look(w, &t)
	})
}

type ticketPath struct {
	Ticket store.ID `path:"ticket_id" json:"-" validate:"id"`
}

func (a area) one(c *api.Call, in ticketPath) (out Ticket, err error) {
	err = a.read(c, in.Ticket, func(w *viewer, t *ticket.Ticket) error {
		out = w.full(t)
		return nil
	})
	return out, err
}

type ticketQuery struct {
	Status   ticket.Status `query:"status" validate:"omitempty,oneof=open pending solved"`
	User     store.ID      `query:"user" validate:"omitempty,id" doc:"The requester; counts for staff only"`
	Assignee store.ID      `query:"assignee" validate:"omitempty,id" doc:"Counts for staff only"`
	wire.Page
}

func (a area) list(c *api.Call, in ticketQuery) (out wire.List[ticketSummary], err error) {
	err = c.Read(func(v *store.View) error {
		w := a.viewer(c, v)
		rows := ticket.Own(v, w.reader, in.Status, in.Cursor.Store())
		if w.staff {
			rows = ticket.Queue(v, ticket.Filter{Requester: in.User, Assignee: in.Assignee, Status: in.Status}, in.Cursor.Store())
		}
		out = wire.ListOf(rows, in.Page, func(t ticket.Ticket) ticketSummary {
			w.readHead(&t)
			return w.summary(&t)
		})
		return nil
	})
	return out, err
}
