package node

import (
	"context"
	"slices"

	"coffer/http/api/egress"
	"coffer/node/datadir"
	"coffer/node/task"
)

// callingTasks name the leader's work that consists of calls to others. The gate would refuse each
// call, so a rehearsal leaves this work undone: it would only fail, retry and alert. The tasks of
// Stripe are left out where they are made.
var callingTasks = []string{"deliver", "deliver feeds", "mail", "alerts", "rates", "chains", "witnesses", "links"}

// setGate sets the guard of all ways out by the mark of the directory. No configuration has a say.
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

// withinGate returns those tasks that can do their work on this node.
func (n *Node) withinGate(all []task.Task) []task.Task {
	if n.gate.Check() == nil {
		return all
	}
	return slices.DeleteFunc(all, func(t task.Task) bool { return slices.Contains(callingTasks, t.Name) })
}
