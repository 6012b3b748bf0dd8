package stripe

import (
	"coffer/fsm"
	"coffer/fsm/payment"
)

// Provider submits what Stripe has stated, which the caller has checked or asked for.
type Provider struct {
	fsm.Caller
	Tenant string
}

// Origin says that Stripe is who acts.
func (p Provider) Origin() fsm.Origin {
	o := p.Caller.Origin()
	o.Actor = fsm.Actor{Kind: fsm.Service, ID: payment.Stripe, Tenant: p.Tenant}
	return o
}

// Record submits what an event says to the log. Credited tells that the event has credited a wallet.
func (p Provider) Record(log fsm.Proposer, e Event) (done payment.Credit, credited bool, err error) {
	switch {
	case e.Taken != nil:
		taken := *e.Taken
		taken.Tenant = p.Tenant
		done, err = payment.TakeBack.Submit(p, log, taken)
		moneyCameBack := taken.Dispute.Reinstated || len(taken.Failed) > 0
		return done, done.Transaction != "" && moneyCameBack, err
	case e.Received != nil:
		credits, err := p.Credit(log, *e.Received)
		if err != nil {
			return done, false, err
		}
		return credits[0], credits[0].Transaction != "" && !credits[0].Repeated, nil
	}
	return payment.Credit{Reason: payment.NoCheckout}, false, nil
}

// Credit books receipts, and returns a verdict for each.
func (p Provider) Credit(log fsm.Proposer, receipts ...payment.Receipt) ([]payment.Credit, error) {
	if len(receipts) == 0 {
		return nil, nil
	}
	credits, err := payment.CreditReceipts.Submit(p, log, payment.Receipts{Tenant: p.Tenant, Rail: payment.Stripe, Rows: receipts})
	return credits.Rows, err
}
