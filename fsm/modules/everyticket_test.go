package modules_test

import (
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/product/virtuoz/ticket"
	"coffer/store"
)

// helpdeskWork has support take a ticket, ask back, and solve it.
func helpdeskWork(b *bank.Bank) {
	defer b.As(b.Actor)
	customer, agent := b.Customer("requester"), b.Staff("agent", rbac.Support)
	request := ticket.Request{Subject: "sealed", Body: "sealed", Category: "kyc", Priority: ticket.High, Requester: store.ID(customer.ID)}
	to := ticket.Addition{Ticket: bank.By(b, customer, ticket.Create, request).Ticket.ID, Text: "sealed", Seen: 1}
	bank.By(b, agent, ticket.AddLink, ticket.NewLink{Addition: to, Type: "user", Object: request.Requester})
	bank.By(b, agent, ticket.AddComment, ticket.NewComment{Addition: to, Status: ticket.Pending})
	bank.By(b, customer, ticket.AddComment, ticket.NewComment{Addition: to})
	bank.By(b, agent, ticket.AddNote, ticket.NewNote{Addition: to, Status: ticket.Solved, Priority: ticket.Low, Assignee: store.ID(agent.ID)})
}
