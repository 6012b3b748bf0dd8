package hotwallet

import (
	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/outbox"
	"coffer/store"
)

// The events of a customer. Their fact "type" says what has happened, such as "deposit.pending".
const (
	TransactionEvent = "hotwallet.transaction_changed"
	ProblemEvent     = "hotwallet.problem_raised"
)

var eventTypes = map[Kind]map[Status]string{
	Deposit:  {Pending: "deposit.pending", Completed: "deposit.completed", Cancelled: "deposit.cancelled"},
	Withdraw: {Waiting: "withdraw.waiting", Completed: "withdraw.completed", Rejected: "withdraw.rejected", Cancelled: "withdraw.cancelled"},
}

// TransactionIn returns the transaction of a TransactionEvent, with the status that it had then.
func TransactionIn(r store.Reader, e *outbox.Event) Transaction {
	t, _ := Get(r, store.ID(e.Text("id")))
	block, _ := e.Number("block")
	t.State, t.Code, t.Hash = custody.State(e.Text("state")), Code(e.Text("code")), e.Text("hash")
	t.Block, t.UpdatedAt = uint64(block), e.At
	t.Moved = t.State == custody.Mined || t.State == custody.Settled
	if t.State == custody.Requested {
		t.Request.DecidedBy, t.Request.DecidedAt, t.Fee = "", 0, ""
	}
	return t
}

// ProblemIn returns the problem of a ProblemEvent.
func ProblemIn(e *outbox.Event) Problem {
	since, _ := e.Number("since")
	return Problem{Code(e.Text("code")), store.Time(since)}
}

func (b *books) tell(t Transaction) {
	if name := eventTypes[t.Kind][t.Status()]; name != "" {
		outbox.Emit(b.ctx, outbox.Event{Kind: TransactionEvent, Tenant: b.ID, Facts: []fsm.Detail{
			fsm.Text("type", name), fsm.Text("id", string(t.ID)), fsm.Text("state", string(t.State)),
			fsm.Text("code", string(t.Code)), fsm.Text("hash", t.Hash), fsm.Number("block", int64(t.Block)),
		}})
	}
}

// tellProblems tells of those that the stored customer does not have yet.
func (b *books) tellProblems() {
	stored, _ := customers.Get(b.ctx, store.Text(b.ID))
	for _, p := range b.Problems {
		if !stored.Has(p.Code) {
			outbox.Emit(b.ctx, outbox.Event{Kind: ProblemEvent, Tenant: b.ID, Facts: []fsm.Detail{
				fsm.Text("type", "customer.problem"), fsm.Text("code", string(p.Code)), fsm.Number("since", int64(p.Since)),
			}})
		}
	}
}
