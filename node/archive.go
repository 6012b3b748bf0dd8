package node

import (
	"context"
	"errors"
	"slices"
	"sync"

	"coffer/fsm"
	"coffer/fsm/audit/archive"
	"coffer/http/admin"
	"coffer/node/archiver"
	"coffer/store"
)

// archiver lets operators archive through this node, one run at a time.
func (n *Node) archiver() admin.Archiver {
	var running sync.Mutex
	return admin.Archiver{Dir: n.config.ArchiveDir, Run: func(ctx context.Context, operator fsm.Origin, keep bool, tell func(admin.ArchiveStep) error) error {
		if !running.TryLock() {
			return errors.New("another coffer archive is running on this node")
		}
		defer running.Unlock()
		run := archiver.Run{
			Dir: n.config.ArchiveDir, Keep: keep, Salts: n.salts, Reader: n, Proposer: patientProposer{n},
			Caller: func(ctx context.Context) fsm.Caller { return requester{ctx, operator}.caller() },
			Tell: func(s archiver.Step) error {
				if !n.running() {
					return errors.New("the node stops")
				}
				return tell(admin.ArchiveStep{What: s.What, File: s.File, Rows: s.Rows, Bytes: s.Bytes})
			},
		}
		return run.Do(ctx)
	}}
}

// patientProposer gives up on each request of a long run when no leader is found.
type patientProposer struct{ *Node }

func (p patientProposer) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	ctx, cancel := context.WithTimeout(ctx, 3*readPatience)
	defer cancel()
	return p.Node.Propose(ctx, r)
}

// logArchive says at the start that old history cannot be read here. A mount that hangs does not delay the start.
func (n *Node) logArchive() {
	var needed []store.ArchiveFile
	v := n.db.Latest()
	defer v.Close()
	for _, h := range archive.Histories() {
		needed = slices.AppendSeq(needed, h.Journal.ArchiveFiles(v, 0))
	}
	go func() {
		for _, f := range needed {
			if err := f.Present(n.config.ArchiveDir); err != nil {
				n.logger.Warn("an archive file is not in place: payments go on, and coffer archive list shows all that are missing", "file", f.Name(), "err", err)
				return
			}
		}
	}()
}
