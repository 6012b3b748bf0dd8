package node

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"coffer/fsm/audit/checkpoint"
	"coffer/ledgerchain"
	"coffer/store"
)

// watchCheckpoints exports how far signatures reach, and whether this node could go on with them.
func (m *metrics) watchCheckpoints(n *Node) {
	size := describe("coffer_checkpoint_size", "Entries that the latest checkpoint covers.")
	lag := describe("coffer_checkpoint_lag_seconds", "Age of the oldest entry that no checkpoint covers; 0 without one.")
	able := describe("coffer_checkpoint_can_sign", "1 if this node has the keys in force and the epoch has its origin.")
	m.registry.MustRegister(&optionalGauges{[]*prometheus.Desc{size, lag, able}, func(export exporter) {
		defer store.OnDamage(func(damage error) { n.logger.Warn("checkpoints are not measured", "err", damage) })
		v := n.db.Latest()
		defer v.Close()
		latest, _ := checkpoint.Latest(v)
		var age, canSign float64
		if latest.Size < ledgerchain.Size(v) {
			oldest, _ := ledgerchain.EntryAt(v, max(latest.Size, ledgerchain.Journal().First(v))) // A scrape never waits for the archive.
			age = max(0, n.Now().Sub(time.UnixMicro(oldest.Time)).Seconds())
		}
		if _, _, err := n.keys.SignerIn(v); err == nil {
			canSign = 1
		}
		export(size, float64(latest.Size))
		export(lag, age)
		export(able, canSign)
	}})
}
