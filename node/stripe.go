package node

import (
	"errors"

	"github.com/prometheus/client_golang/prometheus"

	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/service/stripe"
	"coffer/node/task"
)

// stripeTasks returns the leader's tasks for checkouts and Stripe. If Stripe is not configured, or the node is a rehearsal,
// it returns only the checkout task, without a Stripe client.
func (n *Node) stripeTasks() []task.Task {
	cards := stripe.Open(n.secret, n.egress, stripe.Guard{Observe: n.observeStripe, LiveOnly: func() bool {
		v := n.db.Latest()
		defer v.Close()
		return settings.RefusesTestMode(v)
	}})
	if cards == nil || n.gate.Check() != nil {
		return []task.Task{task.Checkouts(nil)}
	}
	return []task.Task{task.Checkouts(cards), task.Refunds(cards.Refund, n.alert), task.Reconciliation(cards, n.alert)}
}

// observeStripe records the result of one use of Stripe. It alerts once when that use begins to fail for a reason that only
// the operator can fix: a rejected key, or test mode. A success clears that status. Other errors, such as an outage, leave
// it as it is.
func (n *Node) observeStripe(use string, err error) {
	switch {
	case err == nil:
		n.stripeFaults.Delete(use)
	case errors.Is(err, stripe.ErrKey), errors.Is(err, stripe.ErrTestMode):
		if _, known := n.stripeFaults.LoadOrStore(use, true); !known {
			n.alert("Stripe cannot be used ("+use+"): "+err.Error(), "secret", payment.StripeKey)
		}
	}
}

// watchStripe exports whether Stripe can be used, and how old the reconciliation is.
func (m *metrics) watchStripe(n *Node) {
	for _, use := range []string{stripe.ForCheckouts, stripe.ForRefunds, stripe.ForReconciliation, stripe.ForEvents} {
		m.registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name: "coffer_stripe_refused", Help: "1 if this node's last such use of Stripe met a refused key or test mode.", ConstLabels: prometheus.Labels{"use": use},
		}, func() float64 {
			if _, refused := n.stripeFaults.Load(use); refused {
				return 1
			}
			return 0
		}))
	}
	m.registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "coffer_stripe_reconciled_timestamp_seconds", Help: "When Stripe's balance transactions were last read to their end; 0 before that, and without a key.",
	}, func() float64 {
		v := n.db.Latest()
		defer v.Close()
		at := payment.ProviderCheckOf(v, identity.AEVION).CheckedAt
		if at == 0 || n.secret(payment.StripeKey) == "" {
			return 0
		}
		return float64(at.Std().Unix())
	}))
}
