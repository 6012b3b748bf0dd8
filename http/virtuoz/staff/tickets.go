package staff

import (
	"iter"
	"slices"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/product/virtuoz/ticket"
	"coffer/http/console"
	"coffer/store"
)

func ticketPages() []console.Page {
	roles := slices.DeleteFunc(slices.Clone(Roles), func(role string) bool { return !ticket.SeesAll(role) })
	return []console.Page{
		{Path: "/tickets", Title: "Tickets", Menu: console.People, Roles: roles, Show: showTickets},
		{Path: "/tickets/{id}", Title: "Ticket", Under: "/tickets", Roles: roles, Show: showTicket},
	}
}

func showTickets(v *console.Visit) (console.Content, error) {
	readRetained(v)
	status := v.Choose("status", "Status", choices("", ticket.Open, ticket.Pending, ticket.Solved)...)
	assignee := v.Choose("assignee", "Assigned to", console.Choice{Label: "All"}, console.Choice{Value: string(reader(v)), Label: "Me"})
	f := ticket.Filter{Requester: param(v, "user"), Assignee: store.ID(assignee.Value), Status: ticket.Status(status.Value)}
	rows, more := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, ticket.Ticket] { return ticket.Queue(v.View, f, after) })
	table := console.Table{Empty: "No tickets were found.", Columns: []console.Column{
		console.Main("Subject"), console.Free("From"), console.Free("Priority"), console.Free("Assigned to"), console.Free("Due"), console.State("Status"),
	}}
	for _, t := range rows {
		table.Add(console.Link(path("tickets", t.ID), ticketTitle(v, &t)), person(v, t.Requester), console.Words(t.Priority), person(v, t.Assignee), nextDue(v, &t), console.Words(t.Status))
	}
	page := console.Content{
		Headline: counted(v, len(rows), more, "ticket", "tickets"), Lead: "Sorted by due time, with solved tickets last.",
		Blocks: []console.Block{v.Filter(status, assignee, console.Field{Name: "user", Type: "hidden", Value: string(f.Requester)}), table},
	}
	if more != "" {
		page.Blocks = append(page.Blocks, console.Paragraph(console.Link(more, "Less urgent")))
	}
	return page, nil
}

func ticketTitle(v *console.Visit, t *ticket.Ticket) string {
	return "#" + console.Number(t.Number) + " " + v.People.Text(t.Subject)
}

func nextDue(v *console.Visit, t *ticket.Ticket) console.HTML {
	switch due := t.DueAt(); {
	case due == 0:
		return ""
	case due < v.Now():
		return console.Fail(console.Text("Late since %v", v.Time(due)))
	default:
		return v.Time(due)
	}
}

func serviceClock(v *console.Visit, c ticket.Clock) console.HTML {
	switch c.State {
	case ticket.Running:
		return console.Text("Due %v", v.Time(c.DueAt))
	case ticket.Breached:
		return console.Fail(console.Text("Late, was due %v", v.Time(c.DueAt)))
	}
	return state(c.State)
}

func showTicket(v *console.Visit) (console.Content, error) {
	readRetained(v)
	t, err := ticket.Find(v.View, v.Actor(), param(v, "id"))
	if err != nil {
		return console.Content{}, console.ErrNotFound
	}
	page := console.Content{
		Headline: ticketTitle(v, &t), Lead: console.Text("%v. Asked by %v %v.", console.Words(t.Status), person(v, t.Requester), v.When(t.CreatedAt)),
		Aside: console.Facts{
			console.F("Category", t.Category), console.F("Priority", console.Words(t.Priority)), console.F("Assigned to", person(v, t.Assignee)),
			console.F("First reply", serviceClock(v, t.FirstReply(v.Now()))), console.F("Resolution", serviceClock(v, t.Resolution(v.Now()))),
		},
	}
	var thread []console.Block
	for _, e := range t.Thread(v.View, 0) {
		switch {
		case t.Hides(e, reader(v)):
		case e.Kind == ticket.Link:
			page.Aside = append(page.Aside, console.F(console.Words(e.Type), console.Text("%v %v", v.People.Text(e.Text), linkedObject(v, e))))
		default:
			thread = append(thread, threadEntry(v, e))
		}
	}
	if t.Requester != reader(v) { // the history tells of notes
		page.Aside = append(page.Aside, trace(v, "ticket", t.ID)...)
	}
	page.Blocks = []console.Block{console.Titled("Conversation", append(thread, console.Acts(offer(v, rbac.WorkTickets, ticketActs(v, &t)...)))...)}
	return page, nil
}

func threadEntry(v *console.Visit, e ticket.Entry) console.Block {
	head := console.Text("<b>%v</b> %v", nameOf(v, e.Author), console.Quiet(v.When(e.At)))
	if e.Kind == ticket.Note {
		head += " " + console.Look("Internal note")
	}
	return console.Paragraph(head + "<br>" + console.Typed(v.People.Text(e.Text)))
}

// linkedObject leads to the page of an object, if the reader may open it.
func linkedObject(v *console.Visit, e ticket.Entry) console.HTML {
	if e.Type == "transaction" && !may(v, rbac.ReadTransactions) {
		return console.Mono(e.Object)
	}
	return linkTo(listOfType[e.Type], e.Object)
}
