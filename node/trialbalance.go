package node

import (
	"fmt"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"coffer/fsm/ledger"
	"coffer/store"
)

const (
	// trialBalanceInterval is the shortest pause between two looks at all accounts.
	trialBalanceInterval = 5 * time.Minute
	// trialBalanceShare makes the pause so many times as long as a look takes.
	trialBalanceShare = 50
)

// watchTrialBalance adds up all accounts at the start and every few minutes, until the
// node stops. It reads views like anybody and changes nothing.
func (n *Node) watchTrialBalance() {
	n.db.AwaitReplay(n.stopping)
	for {
		began := time.Now()
		n.trialBalance()
		timer := time.NewTimer(max(trialBalanceInterval, trialBalanceShare*time.Since(began)))
		select {
		case <-n.stopping:
			timer.Stop()
			return
		case <-timer.C:
		}
	}
}

// trialBalance keeps the result for metrics. Damage that it meets ends the node,
// as it does wherever it is found.
func (n *Node) trialBalance() {
	defer func() {
		switch fault := recover().(type) {
		case nil:
		case store.Corruption:
			n.fatal(fmt.Errorf("add up the books: %w", fault))
		default:
			panic(fault)
		}
	}()
	v := n.db.Latest()
	defer v.Close()
	sum, complete := ledger.Imbalance(v, n.running)
	if !complete {
		return
	}
	if sum != 0 {
		n.logger.Error("debits and credits differ", "index", v.Index(), "difference", int64(sum))
	}
	before := n.imbalance.Swap(&sum)
	if sum != 0 && (before == nil || *before == 0) {
		n.alert("the books do not balance on node " + n.dir.Identity.NodeID + ": total debits and credits differ. Stop that node, and run coffer verify there")
	}
}

// running tells that nobody has asked the node to stop.
func (n *Node) running() bool {
	select {
	case <-n.stopping:
		return false
	default:
		return true
	}
}

// watchTrialBalance exports the last result, once there is one.
func (m *metrics) watchTrialBalance(n *Node) {
	imbalance := describe("coffer_conservation_error", "Minor units by which debits and credits differ, over all currencies, at the last look. Must be 0.")
	m.registry.MustRegister(&optionalGauges{[]*prometheus.Desc{imbalance}, func(export exporter) {
		if sum := n.imbalance.Load(); sum != nil {
			export(imbalance, float64(*sum))
		}
	}})
}
