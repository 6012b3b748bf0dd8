package node

import (
	"cmp"
	"context"
	"encoding/hex"

	"github.com/prometheus/client_golang/prometheus"

	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/service/evm"
	"coffer/node/keystore"
	"coffer/node/task"
)

// makeChainKey makes up the master key of development. It comes from the salt alone, which
// all nodes share and without which no backup is restored.
func (n *Node) makeChainKey() {
	if n.config.Secrets.Chain != "" || n.config.Mode == settings.Production {
		return
	}
	sum := n.salt.BodyHash([]byte(evm.KeyVariable + "\n"))
	n.config.Secrets.Chain = keystore.Secret(hex.EncodeToString(sum[:]))
	n.showSecret(evm.KeyVariable, string(n.config.Secrets.Chain))
}

// openRail gives this node its way to chains. Without a key it still books blocks while it
// leads, and tells customers why nothing is signed.
func (n *Node) openRail(s api.Services) { n.rail = cmp.Or(evm.Open(s), evm.Keyless(s)) }

// checkChainKeys says at the start that hot wallets need a key that this node lacks.
// Its other surfaces are served all the same.
func (n *Node) checkChainKeys() {
	v := n.db.Latest()
	defer v.Close()
	for c := range hotwallet.Customers(v) {
		if n.rail.Lacks(v, c.ID) {
			n.logger.Error(evm.KeyVariable+" lacks a key of hot wallets: this node signs nothing for them",
				"problem", hotwallet.KeysMissing, "firstCustomer", c.ID, "fingerprints", hotwallet.Fingerprints(v, c.ID))
			return
		}
	}
}

// chains is the work for hot wallets.
func (n *Node) chains() []task.Task {
	observer := evm.Observer{Alert: n.alert, Sent: func(result string) { n.metrics.broadcasts.WithLabelValues(result).Inc() }}
	return []task.Task{task.Unsigned(), {Name: "chains", Work: func(ctx context.Context, lead task.Lead, _ *task.Retry) { n.rail.Work(ctx, lead, observer) }}}
}

// watchChains exports how hot wallets stand, summed over all customers.
func (m *metrics) watchChains(n *Node) {
	m.broadcasts = m.counters("coffer_hotwallet_broadcasts_total", "Signed transactions handed to nodes of chains, repeats too.", "result")
	problems := describe("coffer_hotwallet_problems", "Customers that have a problem.", "code")
	open := describe("coffer_hotwallet_payouts_open", "Payouts that wait for a person or for the chain.", "status")
	m.registry.MustRegister(&optionalGauges{[]*prometheus.Desc{problems, open}, func(export exporter) {
		v := n.db.Latest()
		defer v.Close()
		byCode, byStatus := map[hotwallet.Code]float64{}, map[hotwallet.Status]float64{}
		for c := range hotwallet.Customers(v) {
			standing := c.Standing(v)
			byStatus[hotwallet.Waiting] += float64(standing.Waiting)
			byStatus[hotwallet.Pending] += float64(standing.Pending)
			for _, p := range c.Problems {
				byCode[p.Code]++
			}
		}
		for code, count := range byCode {
			export(problems, count, string(code))
		}
		for status, count := range byStatus {
			export(open, count, string(status))
		}
	}})
}
