package node

import (
	"errors"
	"fmt"
	"os"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/http/console"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/history"
	"coffer/node/membership"
	"coffer/snapshot"
	"coffer/store"
)

func (n *Node) openDir() (err error) {
	if err := n.checkMayBeMember(); err != nil {
		return err
	}
	if n.dir, err = datadir.OpenDataDir(n.config.DataDir, n.config.LedgerID); err != nil {
		return err
	}
	if err := n.disk.prepare(); err != nil {
		return err
	}
	return n.clean()
}

// clean removes what a process that ended in the middle of a transfer has left.
func (n *Node) clean() error {
	left, err := snapshot.Clean(n.dir.File(datadir.SnapshotDir))
	if err != nil {
		return fmt.Errorf("clean %s: %w", datadir.SnapshotDir, err)
	}
	if len(left.Files) > 0 {
		n.logger.Warn("unfinished transfers of states were removed", "files", left.Files, "install", left.Install)
	}
	if n.config.Offsite.URL == "" {
		return nil
	}
	return os.RemoveAll(n.dir.File(datadir.OffsiteCheckDir))
}

func (n *Node) openState() error {
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return err
	}
	interval := n.config.FlushEvery
	if interval == 0 {
		interval = -1
	}
	n.db, err = store.Open(store.Options{
		Path: n.dir.File(datadir.StateFile), Schema: schema, Stamp: n.dir.Identity.Stamp(), Program: n.config.Version,
		FlushBytes: n.config.FlushBytes, FlushInterval: interval, CacheBytes: n.config.cacheBytes(), EagerRuns: n.config.EagerRuns || eagerRuns,
		Damaged: n.damaged, ScrubInterval: n.config.ScrubEvery, Replayed: n.replayed,
		Logger: n.logger, Fatal: n.fatal, Observe: func(f store.Flushed) { n.metrics.flushed(f, n.Now()) },
	})
	if err != nil {
		return &exit.RefusedError{Reason: err.Error(), Cause: err}
	}
	n.wireAlarms()
	n.wireArchive()
	return n.wireKeys()
}

func openMachine(n *Node) (err error) {
	n.makeChainKey() // of a salt that is known to be right
	n.recent = console.NewRecent()
	observe := n.metrics.machine(func(uint64) { n.judge.Dispute() })
	observe.Answered = n.recent.Answered
	n.machine, err = fsm.NewMachine(fsm.Options{
		DB: n.db, Modules: modules.All(), Salt: n.salt, Salts: n.salts, Node: n.dir.Identity.NodeID,
		Retention: modules.Retention, Logger: n.logger, Halt: n.fatal, Observe: observe,
	})
	return err
}

func (n *Node) openCluster() error {
	if err := n.config.Secrets.UnsealSigningKeys(n.dir); err != nil {
		n.logger.Error("this node lacks the signing keys: copy them from another", "err", err)
	}
	n.keys.TightenKeyFiles()
	if err := n.keys.GenerateAuditKeys(); err != nil {
		return err
	}
	stream, err := n.stream()
	if err != nil {
		return err
	}
	if n.snaps, err = n.exchange(); err != nil {
		return errors.Join(err, stream.Close())
	}
	n.barrier = newBarrier(n)
	n.wireJudge()
	n.wireHistory()
	n.wireBackups()
	n.wireSite()
	n.wireExclusionWatch()
	n.checkup = newCheckup(n)
	n.keyNeeds = newKeySurvey(n)
	register := membership.Register{NodeID: n.dir.Identity.NodeID, Latest: n.db.Latest}
	n.boot = n.dir.Identity.Boots + 1
	observe := n.metrics.cluster()
	observe.Forked = n.history.Keep
	observe.Contradicted = n.history.Hear
	n.cluster, err = cluster.Open(cluster.Config{
		NodeID:       n.dir.Identity.NodeID,
		ClusterID:    n.dir.Identity.ClusterID,
		Dir:          n.config.DataDir,
		Bootstrap:    !n.dir.Identity.Started && !n.dir.Identity.Joined,
		Stream:       stream,
		Logger:       n.logger,
		Fatal:        n.fatal,
		State:        n.recorded(),
		Recorded:     n.recorded,
		BeginTerm:    n.beginTerm,
		Vet:          n.machine.Vet,
		Applied:      n.machine.Applied,
		Backlog:      n.db.Unflushed,
		RemoveMember: register.RemovalRequest,
		RefuseChange: register.RefusalRequest,
		Certify:      n.certifier().Certify,
		Removed:      register.Removed,
		Admitted:     register.Admitted,
		Announce:     n.announcement,
		DigestAt:     n.digestAt,
		Opinion:      donor{n}.opinion,
		Donate:       donor{n}.donate,
		ProveEpoch:   n.exclusion.ProveEpoch,
		Report:       n.checkup.answer,
		KeyNeeds:     n.keyNeeds.Answer,
		History:      history.CopyOf(n.db).Answer,
		HoldLog:      n.site.HoldsLog,
		Shipped:      n.site.ShippedForPeers(),
		Drained:      n.site.FinishShipping,
		LogBudget:    n.config.LogBudget,
		TwoSyncs:     n.config.TwoSyncs,
		Clock:        n.config.Clock,
		Peers:        n.config.Peers,
		Timing:       n.timing(),
		Observe:      observe,
	}, n.machine, n.snaps, n.seal)
	if err != nil {
		return err
	}
	n.wireMembers()
	close(n.opened)
	return n.dir.MarkStarted(n.boot)
}
