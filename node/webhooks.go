package node

import (
	"cmp"
	"strings"
	"time"

	"golang.org/x/time/rate"

	"github.com/prometheus/client_golang/prometheus"

	"coffer/fsm/ledger/webhook"
	"coffer/fsm/outbox"
	"coffer/http/ledger"
	"coffer/node/task"
	"coffer/store/visible"
)

// webhooks is the work of telling subscribers of events.
func (n *Node) webhooks() []task.Task {
	failures := &rate.Sometimes{Interval: time.Minute}
	courier := task.Courier{
		Surfaces: n.server.api.On, Personal: n.personal, Client: n.egress, LedgerClient: n.ledgerEgress, Alert: n.alert, EventBody: ledger.EventBody,
		Lag:       func(lane outbox.Lane, events uint64) { n.untold[lane].Store(events) },
		Attempted: func(sent task.Sent) { n.noteWebhook(sent, failures) },
	}
	return []task.Task{courier.Tell(outbox.Singles), courier.Tell(outbox.Batches), courier.Tell(outbox.Published), courier.TellPostponed(), courier.Deliver(),
		courier.DeliverFeeds(), task.Forget()}
}

// noteWebhook counts an attempt to deliver, logs some of the failures, and shows it to a developer.
func (n *Node) noteWebhook(sent task.Sent, failures *rate.Sometimes) {
	result := "taken"
	if sent.Failure != "" {
		result = "failed"
		failures.Do(func() { n.logger.Warn("a webhook was not taken", "type", sent.Type, "reason", sent.Failure) })
	}
	n.metrics.webhooks.WithLabelValues(result).Inc()
	if n.config.Terminal != nil {
		visible.Fprintln(n.config.Terminal, strings.Join([]string{"webhook to " + sent.URL, sent.Type, cmp.Or(sent.Failure, result), sent.Body}, " | "))
	}
}

// alert tells the operator of what needs a person. Everything of that kind comes here.
func (n *Node) alert(text string, about ...any) {
	n.metrics.alerts.Inc()
	n.logger.Error(text, about...)
	select {
	case n.alerts <- text:
	default: // the operator has enough to read, and the log has all
	}
}

// watchWebhooks exports how much waits to be told.
func (m *metrics) watchWebhooks(n *Node) {
	waiting := describe("coffer_webhooks_waiting", "Webhooks that are sent soon, or again later.", "tenant")
	dead := describe("coffer_webhooks_dead", "Webhooks that were given up and can be sent again.", "tenant")
	lag := describe("coffer_webhooks_lag_events", "Events that are not told yet; of the leader only.", "lane")
	refused := describe("coffer_webhooks_refused", "Webhooks that were never queued, because too many waited for their subscriber.", "tenant")
	m.registry.MustRegister(&optionalGauges{[]*prometheus.Desc{waiting, dead, refused, lag}, func(export exporter) {
		v := n.db.Latest()
		defer v.Close()
		for _, c := range outbox.AllCounts(v) {
			export(waiting, float64(webhook.WithBacklogs(v, c).Waiting), c.Tenant)
			export(dead, float64(c.Dead), c.Tenant)
			export(refused, float64(c.Refused), c.Tenant)
		}
		if n.prepared.Load() {
			for lane := range n.untold {
				export(lag, float64(n.untold[lane].Load()), outbox.Lane(lane).String())
			}
		}
	}})
}
