package node

import (
	"context"
	"slices"

	"coffer/http/api/egress"
	"coffer/node/datadir"
	"coffer/node/task"
)

// callingTasks names the leader's tasks whose work consists of outbound calls. A rehearsal does not run them: the egress
// gate would block each call, so they would only fail, retry and alert. Stripe's tasks are not listed, because stripeTasks
// omits them itself.
var callingTasks = []string{"deliver", "deliver feeds", "mail", "alerts", "rates", "chains", "witnesses", "links"}

// setGate sets up the egress gate, which guards outbound calls. Whether the node is a rehearsal depends only on the cluster
// id in its data directory, so no configuration can override it. A rehearsal also gets no cluster port and no peers.
func (n *Node) setGate() error {
	admit := func(ctx context.Context) error { return n.site.AdmitCall(ctx) }
	n.gate = egress.Gate{Rehearsal: datadir.IsRehearsal(n.dir.Identity.ClusterID), Admit: admit}
	if n.gate.Check() == nil {
		return nil
	}
	n.config.Cluster = ""
	n.config.Advertise = ""
	n.config.Peers = nil
	n.logger.Warn("this node is a rehearsal: it calls nobody but single sign-on, has no peers, makes no scheduled backups, ships nothing and only reads the archive")
	return nil
}

// rehearsalID returns the cluster id of a rehearsal, and "" on a live node.
func rehearsalID(dir *datadir.DataDir) string {
	if id := dir.Identity.ClusterID; datadir.IsRehearsal(id) {
		return id
	}
	return ""
}

// withinGate returns the tasks that this node can run. On a rehearsal node it removes the callingTasks.
func (n *Node) withinGate(all []task.Task) []task.Task {
	if n.gate.Check() == nil {
		return all
	}
	return slices.DeleteFunc(all, func(t task.Task) bool { return slices.Contains(callingTasks, t.Name) })
}
