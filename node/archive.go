package node

import (
	"cmp"
	"context"
	"errors"
	"sync"

	"coffer/fsm"
	"coffer/fsm/audit/archive"
	"coffer/http/admin"
	"coffer/node/archiver"
	"coffer/store"
)

// mountArchive lets views read the archive, on the disk that runs and the scan use too. It does not
// touch that disk, so one that hangs does not delay the start.
func (n *Node) mountArchive() {
	disk := cmp.Or(n.config.ArchiveDisk, store.NewArchiveDisk(n.config.ArchiveDir))
	n.archive = archiver.NewScan(disk, n.neededArchiveFiles)
	if disk.Dir != "" { // A node that was started without an archive is meant to have none.
		disk.Failed = n.archive.Failed
	}
	n.db.MountDisk(disk)
}

// neededArchiveFiles returns the files with rows that have left the state.
func (n *Node) neededArchiveFiles() (needed []store.ArchiveFile) {
	defer store.OnDamage(n.fatal)
	v := n.db.Latest()
	defer v.Close()
	for _, h := range archive.Histories() {
		for f := range h.Journal.ArchiveFiles(v, 0) {
			if f.First < h.Journal.First(v) {
				needed = append(needed, f)
			}
		}
	}
	return needed
}

// archiver lets operators archive through this node, one run at a time.
func (n *Node) archiver() admin.Archiver {
	var running sync.Mutex
	run := func(ctx context.Context, operator fsm.Origin, keep bool, tell func(admin.ArchiveStep) error) error {
		if !running.TryLock() {
			return errors.New("another coffer archive is running on this node")
		}
		defer running.Unlock()
		ctx, cancel := n.untilStopping(ctx)
		defer cancel()
		run := archiver.Run{
			Disk: n.archive.Disk, Owner: n.dir.Identity.ClusterID + "-" + n.dir.Identity.NodeID,
			Keep: keep, Salts: n.salts, Reader: n, Proposer: patientProposer{n},
			Caller: func(ctx context.Context) fsm.Caller { return requester{ctx, operator}.caller() },
			Tell: func(s archiver.Step) error {
				return tell(admin.ArchiveStep{What: s.What, File: s.File, Rows: s.Rows, Bytes: s.Bytes})
			},
		}
		var err error
		run.Upload, run.Stored, err = n.archiveUploader(ctx)
		if err == nil {
			err = run.Do(ctx)
		}
		if err != nil && !n.running() {
			return errors.New("the node stops")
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

// untilStopping returns a context that also ends when the node begins to stop.
func (n *Node) untilStopping(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		select {
		case <-n.stopping:
			cancel()
		case <-ctx.Done():
		}
	}()
	return ctx, cancel
}

// patientProposer gives up on each request of a long run when no leader is found.
type patientProposer struct{ *Node }

func (p patientProposer) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	ctx, cancel := context.WithTimeout(ctx, 3*readPatience)
	defer cancel()
	return p.Node.Propose(ctx, r)
}

// logArchive says at the start that a node without an archive cannot read old history. On all other
// nodes the scan tells what is missing.
func (n *Node) logArchive() {
	needed := n.neededArchiveFiles()
	if n.archive.Disk.Dir == "" && len(needed) > 0 {
		n.logger.Warn("an archive file is not in place: payments go on, and requests for archived history get 503", "file", needed[0].Name(), "err", store.ErrNoArchive)
	}
}
