package node

import (
	"context"

	"coffer/cluster"
	"coffer/http/service/bank/banklink"
	"coffer/node/keyneeds"
)

// newKeySurvey wires the part that says what needs a retired data key. It reaches the cluster only once that is open.
func newKeySurvey(n *Node) *keyneeds.Survey {
	return &keyneeds.Survey{
		NodeID:       n.dir.Identity.NodeID,
		Rehearsal:    n.gate.Rehearsal,
		Secrets:      &n.config.Secrets,
		Offsite:      n.config.Offsite,
		Reader:       n,
		Renewer:      banklink.NewRenewer(n.linkMachine(), n, n.logger),
		IsRunning:    func() bool { return n.credentials.Load() != nil && n.running() },
		CheckBackups: n.backups.CheckRotation,
		CheckStore:   n.site.Check,
		Members:      func() []cluster.Member { return n.cluster.Membership().Members },
		Ask:          func(ctx context.Context, m cluster.Member) ([]byte, error) { return n.cluster.AskKeyNeeds(ctx, m) },
	}
}
