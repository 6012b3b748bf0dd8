package staff

import (
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/product/virtuoz/ticket"
	"coffer/http/console"
)

var priorities = choices(ticket.Low, ticket.Normal, ticket.High, ticket.Urgent)

var ticketStates = []console.Choice{
	{Value: string(ticket.Pending), Label: "Pending: waiting for the requester"}, {Value: string(ticket.Open), Label: "Open: waiting for support"},
	{Value: string(ticket.Solved), Label: "Solved"},
}

func ticketActs(v *console.Visit, t *ticket.Ticket) []console.Ask {
	post := func(part string) console.Request { return console.Post(route("/helpdesk/tickets/%v/"+part, t.ID), nil) }
	return []console.Ask{{
		Open: "Answer…", Question: console.Text("%v will see your answer, but not your name.", nameOf(v, t.Requester)),
		Fields: []console.Field{{Name: "body", Label: "Answer", Type: "textarea"}, {Name: "status", Label: "Status afterwards", Choices: ticketStates}},
		Button: "Send the answer", Request: post("comments"), Done: "<b>Sent the answer.</b>", Refused: "Not sent",
	}, {
		Open: "Note or assign…", Question: "The requester sees status and priority, never the note.",
		Fields: []console.Field{
			{Name: "body", Label: "Note", Type: "textarea"}, unchangedOr("status", "Status", ticketStates),
			unchangedOr("priority", "Priority", priorities), unchangedOr("assignee_user_id", "Assigned to", agents(v)),
		},
		Button: "Save the note", Request: post("internal-notes"), Done: "<b>Saved the note.</b>", Refused: "Not saved",
	}, {
		Open: "Link…", Question: "Only staff see what a ticket is linked to.",
		Fields: []console.Field{
			{Name: "type", Label: "Type", Choices: choices("escrow", "transaction", "withdrawal", "user")}, {Name: "id", Label: "Id"},
			{Name: "label", Label: "Label", Optional: true},
		},
		Button: "Add the link", Request: post("context-links"), Done: "<b>Added the link.</b>", Refused: "Not linked",
	}}
}

// unchangedOr sends nothing unless asked to, so that an old page undoes nobody's change.
func unchangedOr(name, label string, others []console.Choice) console.Field {
	return console.Field{Name: name, Label: label, Optional: true, Choices: append([]console.Choice{{Label: "Unchanged"}}, others...)}
}

// agents are those to whom a ticket can be assigned.
func agents(v *console.Visit) (all []console.Choice) {
	for _, role := range rolesOf(rbac.WorkTickets) {
		for _, m := range member.WithRole(v.View, role, nil) {
			if m.Status == member.Active {
				all = append(all, console.Choice{Value: string(m.User.ID), Label: nameOf(v, m.User.ID) + ", " + role})
			}
		}
	}
	return all
}
