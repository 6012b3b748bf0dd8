package ticket_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/product/virtuoz/ticket"
	"coffer/store"
)

// desk has a customer, and an agent who acts.
type desk struct {
	*bank.Bank
	ann, sam fsm.Actor
}

func newDesk(b *bank.Bank) desk { return desk{b, b.Customer("ann"), b.Staff("sam", rbac.Support)} }

func (d desk) opens(p ticket.Priority) ticket.Addition {
	opened := bank.By(d.Bank, d.ann, ticket.Create, ticket.Request{Subject: "sealed", Body: "sealed", Priority: p})
	return ticket.Addition{Ticket: opened.Ticket.ID, Text: "sealed"}
}

func (d desk) says(who fsm.Actor, to ticket.Addition, s ticket.Status) ticket.Ticket {
	return bank.By(d.Bank, d.LogIn(who), ticket.AddComment, ticket.NewComment{Addition: to, Status: s}).Ticket
}

// fills writes all that staff may.
func (d desk) fills() ticket.Addition {
	to := d.opens("")
	for to.Seen = 1; to.Seen <= ticket.MaxEntries; to.Seen++ {
		fsmtest.Must(d.Machine, ticket.AddNote, ticket.NewNote{Addition: to})
	}
	return to
}

func TestTheResolutionClockRunsOnlyWhileATicketIsOpen(t *testing.T) {
	d := newDesk(bank.New(t, fsmtest.Options{}))
	to := d.opens(ticket.High)
	for _, step := range []struct {
		hours    int64
		who      fsm.Actor
		status   ticket.Status
		dueHours int64
		want     ticket.State
	}{
		{1, d.sam, ticket.Pending, 24, ticket.Paused},
		{30, d.sam, "", 24, ticket.Paused},
		{10, d.ann, "", 64, ticket.Running},
		{22, d.sam, ticket.Solved, 64, ticket.Met},
		{6, d.ann, "", 70, ticket.Running},
		{2, d.sam, ticket.Pending, 70, ticket.Breached},
		{1, d.sam, ticket.Solved, 70, ticket.Breached},
	} {
		d.Advance(step.hours * store.Hour)
		got := d.says(step.who, to, step.status)
		clock := got.Resolution(d.Clock)
		d.Equal([]any{int64(clock.DueAt-got.CreatedAt) / store.Hour, clock.State}, []any{step.dueHours, step.want})
		d.Equal(got.FirstReply(d.Clock), ticket.Clock{DueAt: got.CreatedAt.Add(2 * store.Hour), State: ticket.Met})
	}
}

func TestOnlyATimelyCommentOfStaffMeetsTheFirstReply(t *testing.T) {
	d := newDesk(bank.New(t, fsmtest.Options{}))
	to := d.opens(ticket.High)
	d.says(d.ann, to, "")
	noted := bank.By(d.Bank, d.sam, ticket.AddNote, ticket.NewNote{Addition: to, Status: ticket.Pending}).Ticket
	d.Equal(noted.FirstReply(d.Clock), ticket.Clock{DueAt: noted.DueAt(), State: ticket.Running})
	d.Advance(3 * store.Hour)
	late := d.says(d.sam, to, "")
	d.Equal(late.FirstReply(d.Clock).State, ticket.Breached)
}

func TestTheQueueHasTheNextDueFirstAndTheSolvedLast(t *testing.T) {
	d := newDesk(bank.New(t, fsmtest.Options{}))
	ann, sam := store.ID(d.ann.ID), store.ID(d.sam.ID)
	d.says(d.sam, d.opens(ticket.High), ticket.Solved)
	d.says(d.sam, d.opens(ticket.High), ticket.Pending)
	d.says(d.sam, d.opens(ticket.High), "")
	d.opens(ticket.Normal)
	fsmtest.Must(d.Machine, ticket.AddNote, ticket.NewNote{Addition: d.opens(ticket.Low), Priority: ticket.Urgent, Assignee: sam})
	fsmtest.Must(d.Machine, ticket.Create, ticket.Request{Priority: ticket.High})
	for filter, want := range map[ticket.Filter][]uint64{
		{}: {5, 6, 4, 3, 2, 1}, {Status: ticket.Open}: {5, 6, 4, 3}, {Requester: sam}: {6}, {Requester: ann, Status: ticket.Solved}: {1},
		{Assignee: sam}: {5}, {Assignee: sam, Status: ticket.Solved}: nil, {Requester: sam, Assignee: sam}: nil,
		{Requester: ann, Assignee: sam, Status: ticket.Open}: {5},
	} {
		var got []uint64
		d.Read(func(v *store.View) {
			for _, row := range ticket.Queue(v, filter, nil) {
				got = append(got, row.Number)
			}
		})
		d.Equal(got, want)
	}
}

func TestNotesLeaveNoTraceForTheRequester(t *testing.T) {
	d := newDesk(bank.New(t, fsmtest.Options{}))
	to, heard := d.fills(), 0
	d.Read(func(v *store.View) {
		got, _ := ticket.Get(v, to.Ticket)
		d.Equal(got.UpdatedAt, got.CreatedAt)
		for _, e := range got.Trail.Page(v, 0, history.MaxReplayed) {
			if e.HeardBy(got.Requester, rbac.Admin) {
				heard++
			}
		}
	})
	d.Equal(heard, 1)
	d.Equal(d.says(d.ann, to, "").Questions, uint64(2)) // they take none of her room
}

func TestAFullTicketCanStillBeSolved(t *testing.T) {
	d := newDesk(bank.New(t, fsmtest.Options{}))
	solve := ticket.NewComment{Addition: d.fills(), Status: ticket.Solved}
	d.Equal(len(fsmtest.Must(d.Machine, ticket.AddComment, solve).Unseen), 1)
	fsmtest.Rejects(d.Machine, ticket.AddComment, solve, ticket.ErrFull)
}
