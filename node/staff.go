package node

import (
	"context"
	"io"

	"coffer/fsm"
	"coffer/http/admin"
	"coffer/http/console"
)

// forStaff is what this node offers to those who work with the console.
func (n *Node) forStaff() *console.Node {
	return &console.Node{
		Health: n.health, Jobs: n.jobsForStaff, Describe: n.describe, Transfer: n.transferFor, Verify: n.verifyFor, Backup: n.backupFor, Record: n.recordRequest,
		Beside: n.beside,
	}
}

func (n *Node) jobsForStaff() console.Jobs {
	jobs := n.jobs.get()
	jobs.Offsite = offsiteView(n.site.Status())
	return jobs
}

// health asks no peer: it tells what they have answered last.
func (n *Node) health() console.Health {
	h := console.Health{Status: n.status(), Samples: n.samples.list(), Unflushed: n.db.Unflushed(), LogBudget: n.config.LogBudget}
	if n.port == nil {
		h.Members = n.members.Peers(context.Background()).Members
	} else {
		h.Members = n.members.LastKnown()
	}
	if flush := n.metrics.lastFlush.Load(); flush != nil {
		h.Flush = *flush
	}
	file, err := n.db.FileStats()
	if err != nil {
		n.logger.Warn("state.db is not measured", "err", err)
	}
	h.StateBytes = file.Bytes
	return h
}

// probeWithoutLeader keeps the answers of peers fresh while probePeers has nobody to follow.
func (n *Node) probeWithoutLeader() {
	n.every(probeInterval, func() {
		if n.cluster.Status().Leader == "" {
			n.members.AskPeers(context.Background())
		}
	})
}

func (n *Node) transferFor(ctx context.Context, by console.Requester, node string) error {
	electing, cancel := context.WithTimeout(ctx, 2*readPatience)
	defer cancel()
	err := members{n.members}.Transfer(fsm.NewCaller(electing, fsm.Origin{Actor: by.Actor}), node)
	n.recordResult(ctx, by, "transfer", node, err)
	return err
}

// backupFor encrypts a backup to the keys of whoever downloads it, since staff do not have the data key.
func (n *Node) backupFor(ctx context.Context, by console.Requester, to io.Writer, recipients []string) error {
	if len(recipients) == 0 {
		return admin.ErrRecipient.With(fsm.Text("reason", "a downloaded backup is encrypted to your own key: run coffer backup key FILE on your machine, and enter the public key that it prints"))
	}
	if err := n.recordRequest(ctx, by, fsm.Note{Action: "backup", About: "asked for"}); err != nil {
		return err
	}
	made, err := n.Backup(ctx, to, admin.BackupOrder{Recipients: recipients})
	n.recordResult(ctx, by, "backup", made.About(), err)
	return err
}

// recordRequest puts an action on the record before it begins, which it must not after an error.
func (n *Node) recordRequest(ctx context.Context, by console.Requester, note fsm.Note) error {
	ctx, cancel := context.WithTimeout(ctx, readPatience)
	defer cancel()
	origin := fsm.Origin{Actor: by.Actor, Reason: n.personal.Reason(ctx, by.Reason)}
	_, err := fsm.RecordAction.Submit(fsm.NewCaller(ctx, origin), n, note)
	return err
}

func (n *Node) recordResult(ctx context.Context, by console.Requester, action, about string, failed error) {
	admin.Deps{Proposer: n, Personal: n.personal, Logger: n.logger}.Note(ctx, by.Actor, by.Reason, action, about, failed)
}
