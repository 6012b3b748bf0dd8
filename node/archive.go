package node

import (
	"context"
	"errors"

	"github.com/prometheus/client_golang/prometheus"

	"coffer/fsm"
	"coffer/http/admin"
	"coffer/node/archiver"
	"coffer/store"
)

// archiveForOperators adapts the archiver for the admin API. On a rehearsal node every archiving run fails, because the
// archive directory may be the one that production uses, and a run writes, moves and removes files there.
func (n *Node) archiveForOperators() admin.Archiver {
	run := func(ctx context.Context, operator fsm.Origin, keep bool, tell func(admin.ArchiveStep) error) error {
		if err := n.gate.Check(); err != nil {
			return err
		}
		ctx, cancel := n.untilStopping(ctx)
		defer cancel()
		err := n.archive.Archive(ctx, operator, keep, func(s archiver.Step) error {
			return tell(admin.ArchiveStep{What: s.What, File: s.File, Rows: s.Rows, Bytes: s.Bytes})
		})
		if err != nil && !n.running() {
			return errors.New("archiving was interrupted because the node is shutting down; run the command again when the node is back")
		}
		return err
	}
	check := func(ctx context.Context, files []store.ArchiveFile) []error {
		ctx, cancel := n.untilStopping(ctx)
		defer cancel()
		return n.archive.Check(ctx, files)
	}
	return admin.Archiver{Dir: n.archive.Disk.Dir, CheckDir: n.archive.Disk.CheckDir, Check: check, Run: run}
}

// watchArchive exports the number of archive files that this node cannot read. The number is local knowledge, so it needs
// neither a leader nor a finalized upgrade.
func (m *metrics) watchArchive(n *Node) {
	m.registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "coffer_archive_unreadable_files", Help: "Archive files that are missing or damaged on this node, or whose disk does not answer.",
	}, func() float64 { return float64(len(n.archive.Problems())) }))
}
