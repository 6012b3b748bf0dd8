package helpdesk

import (
	"coffer/fsm/product/virtuoz/ticket"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

type ticketSummary struct {
	ID        store.ID        `json:"ticket_id"`
	Number    uint64          `json:"number"`
	Subject   *string         `json:"subject" doc:"null once the requester is erased, like all texts"`
	Category  string          `json:"category" validate:"oneof=general account payment escrow kyc crypto integration"`
	Priority  ticket.Priority `json:"priority" validate:"oneof=low normal high urgent"`
	Status    ticket.Status   `json:"status" validate:"oneof=open pending solved"`
	Requester participant     `json:"requester"`
	Assignee  *participant    `json:"assignee" doc:"null for customers"`
	DueAt     *api.Time       `json:"due_at" doc:"The next date that staff have to keep; null while they owe nothing"`
	SLA       serviceLevel    `json:"sla"`
	CreatedAt api.Time        `json:"created_at"`
	UpdatedAt api.Time        `json:"updated_at"`
}

// Ticket is one in full.
type Ticket struct {
	ticketSummary
	Comments []comment       `json:"comments" doc:"Oldest first"`
	Notes    *[]internalNote `json:"internal_notes,omitzero" doc:"Only for staff"`
	Links    *[]contextLink  `json:"context_links,omitzero" doc:"Only for staff"`
}

type participant struct {
	User store.ID `json:"user_id"`
	Name *string  `json:"display_name"`
}

type comment struct {
	By   string   `json:"by" validate:"oneof=requester staff"`
	Body *string  `json:"body"`
	At   api.Time `json:"at"`
}

type internalNote struct {
	By   store.ID `json:"by"`
	Body *string  `json:"body"`
	At   api.Time `json:"at"`
}

type contextLink struct {
	Type  string   `json:"type" validate:"oneof=escrow transaction withdrawal user"`
	ID    store.ID `json:"id"`
	Label *string  `json:"label"`
	By    store.ID `json:"by"`
	At    api.Time `json:"at"`
}

// reading is what it takes to show a ticket to one reader, also after a command.
type reading struct {
	reader  store.ID
	staff   bool // sees the tickets of all
	now     store.Time
	subject string
	names   map[store.ID]*string
	thread  []ticket.Entry // in the clear
}

func (r *reading) summary(t *ticket.Ticket) ticketSummary {
	s := ticketSummary{
		ID: t.ID, Number: t.Number, Subject: wire.Text(r.subject), Category: t.Category, Priority: t.Priority, Status: t.Status,
		Requester: participant{t.Requester, r.names[t.Requester]}, DueAt: wire.Time(t.DueAt()), SLA: serviceLevelOf(t, r.now),
		CreatedAt: api.Time(t.CreatedAt), UpdatedAt: api.Time(t.UpdatedAt),
	}
	if r.staff && t.Assignee != "" {
		s.Assignee = &participant{t.Assignee, r.names[t.Assignee]}
	}
	return s
}

func (r *reading) full(t *ticket.Ticket) Ticket {
	out, notes, links := Ticket{ticketSummary: r.summary(t)}, []internalNote{}, []contextLink{}
	for _, e := range r.thread {
		switch text, at := wire.Text(e.Text), api.Time(e.At); {
		case t.Hides(e, r.reader):
		case e.Kind == ticket.Note:
			notes = append(notes, internalNote{e.Author, text, at})
		case e.Kind == ticket.Link:
			links = append(links, contextLink{e.Type, e.Object, text, e.Author, at})
		case e.Author == t.Requester:
			out.Comments = append(out.Comments, comment{"requester", text, at})
		default:
			out.Comments = append(out.Comments, comment{"staff", text, at})
		}
	}
	if r.staff {
		out.Notes, out.Links = &notes, &links
	}
	return out
}

// extend decrypts entries into their places. A repeated result so ends the thread where it
// ended the first time.
func (r *reading) extend(entries []ticket.Entry, open func(string) string) {
	for _, e := range entries {
		e.Text = open(e.Text)
		r.thread = append(r.thread[:min(len(r.thread), int(e.Place))], e)
	}
}
