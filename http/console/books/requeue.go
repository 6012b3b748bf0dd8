package books

import (
	"coffer/fsm/clerk"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/console/tasks"
)

// requeueAsks offers to requeue the batch of a payout, unless the bank's answers about that payout rule it out.
func requeueAsks(v *console.Visit, p *payment.Payment) []console.Ask {
	if !p.MayBeRefused() {
		return nil
	}
	t := clerk.TaskOf(p.Tenant, payment.RequeueBatch, payment.Requeuing{Tenant: p.Tenant, Number: p.Out.Batch})
	reference := console.Field{Name: "reference", Label: "The bank’s reference", Hint: "Enter the reference under which the bank has refused the whole file. All submitted payouts of this batch return to the queue."}
	note := tasks.NoteField("How the bank has confirmed it", false)
	return []console.Ask{tasks.AskAt(v, formsPath+"/requeue", "The bank refused its file…", t, console.PaymentValue(v, *p), reference, note)}
}

func completeRequeue(_ *api.Call, in outcomeForm) (clerk.Task, error) {
	t, err := in.Decode()
	requeuing := clerk.InputOf(&t, payment.RequeueBatch)
	requeuing.Reference = in.Reference
	return clerk.TaskOf(t.Ledger, payment.RequeueBatch, requeuing), err
}
