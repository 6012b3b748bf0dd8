package node

import (
	"github.com/prometheus/client_golang/prometheus"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
)

// watchAlarms exports how many alarms of each kind are raised. Each scrape reads the state once for all kinds. A kind
// without alarms is exported as 0.
func (m *metrics) watchAlarms(n *Node) {
	raised := describe("coffer_alarm", "Nodes for which an alarm is raised.", "type")
	m.registry.MustRegister(&optionalGauges{[]*prometheus.Desc{raised}, func(export exporter) {
		counts := map[string]float64{}
		for _, kind := range modules.AlarmKinds {
			counts[kind.Name] = 0
		}
		for _, alarm := range n.alarms() {
			counts[alarm.Kind]++
		}
		for kind, count := range counts {
			export(raised, count, kind)
		}
	}})
}

// watchFindings exports the problems that the leader reports to the alert URL without raising an alarm: a broken hash chain,
// and failed reconciliation checks.
func (m *metrics) watchFindings(n *Node) {
	broken := describe("coffer_chain_broken", "1 if the latest scan of the hash chain has found a fault.")
	faults := describe("coffer_reconciliation_faults", "Checks of AEVION's reconciliation that fail, such as that no wallet is below zero.")
	m.registry.MustRegister(&optionalGauges{[]*prometheus.Desc{broken, faults}, func(export exporter) {
		v := n.db.Latest()
		defer v.Close()
		scan, scanned := ledger.LatestScan(v)
		export(broken, oneIf(scanned && !scan.OK))
		export(faults, float64(len(payment.Faults(v, identity.AEVION))))
	}})
}

func oneIf(holds bool) float64 {
	if holds {
		return 1
	}
	return 0
}
