package node

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/settings"
	"coffer/ledgerchain"
	"coffer/node/task"
	"coffer/node/witness"
)

// witnessPatience is how long an answer of a witness may take.
const witnessPatience = 5 * time.Second

// cosignatures is the work of asking witnesses. Only operators name them, so they may be in a private network.
func (n *Node) cosignatures() task.Task {
	client := n.operatorsEgress()
	client.Timeout = witnessPatience
	return witness.Collector{Client: client, Tiles: new(ledgerchain.TileCache), Logger: n.logger, Alert: n.alert}.Task()
}

// watchWitnesses exports how far each witness is behind.
func (m *metrics) watchWitnesses(n *Node) {
	entries := describe("coffer_witness_lag_entries", "Entries of the latest checkpoint that a witness has not cosigned.", "witness", "via")
	seconds := describe("coffer_witness_lag_seconds", "Age of the oldest checkpoint beyond what a witness has cosigned; 0 without one.", "witness", "via")
	m.registry.MustRegister(&optionalGauges{[]*prometheus.Desc{entries, seconds}, func(export exporter) {
		v := n.db.Latest()
		defer v.Close()
		for _, w := range settings.Witnesses.Of(v) {
			via, age := "http", time.Duration(0)
			if w.URL == "" {
				via = "files"
			}
			lag, behind := checkpoint.LagOf(v, w.Key)
			if behind {
				age = max(0, n.Now().Sub(time.UnixMicro(int64(lag.Since))))
			}
			export(entries, float64(lag.Entries), witness.Label(w.Key), via)
			export(seconds, age.Seconds(), witness.Label(w.Key), via)
		}
	}})
}
