package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/http/console"
	"coffer/ledgerchain"
	"coffer/node/offline"
	"coffer/store"
)

// jobs is how far the long work of this node has come.
type jobs struct {
	mu  sync.Mutex
	now console.Jobs
}

func (j *jobs) get() (now console.Jobs) {
	j.change(func(all *console.Jobs) { now = *all })
	return now
}

func (j *jobs) change(change func(*console.Jobs)) {
	j.mu.Lock()
	defer j.mu.Unlock()
	change(&j.now)
}

func (j *jobs) backingUp(step string, done, total int64) {
	j.change(func(all *console.Jobs) {
		if all.Backup.Step != step {
			all.Backup = console.Job{Step: step, Began: time.Now()}
		}
		all.Backup.Done, all.Backup.Total = uint64(done), uint64(max(0, total))
	})
}

// verifyFor begins to verify this node's copy of the chain, unless that is under way.
func (n *Node) verifyFor(ctx context.Context, by console.Requester) error {
	if err := n.recordRequest(ctx, by, fsm.Note{Action: "verify", About: "asked for"}); err != nil {
		return err
	}
	v := n.db.Latest()
	defer v.Close()
	end, err := ledgerchain.StateOf(v)
	name, unnamed := ledgerchain.LedgerID(v)
	if err := errors.Join(err, unnamed); err != nil {
		return err
	}
	n.jobs.change(func(all *console.Jobs) {
		if all.Verification.Step == "" && n.running() {
			all.Verification, all.Unverified = console.Job{Step: "chain", Began: time.Now(), Total: end.Head.Size}, false
			n.background.Go(func() {
				scan, err := n.scanUpTo(name, &end)
				n.endVerification(by, scan, err)
			})
		}
	})
	return nil
}

// scanUpTo recomputes the chain and compares head and root with those of an end. Each
// segment has a view of its own, so that pages of the file are let go.
func (n *Node) scanUpTo(ledgerID string, end *ledgerchain.State) (ledger.Scan, error) {
	run := ledgerchain.NewRun(ledgerchain.GenesisHead(ledgerID), n.salts)
	var inTree *ledgerchain.Fault
	for from := uint64(0); from < end.Head.Size && run.Fault() == nil; from += offline.SegmentSize {
		if !n.running() {
			return ledger.Scan{}, cluster.ErrStopping
		}
		fault, err := n.scanSegment(run, min(from+offline.SegmentSize, end.Head.Size))
		if err != nil {
			return ledger.Scan{}, err
		}
		inTree = cmp.Or(inTree, fault)
		n.jobs.change(func(all *console.Jobs) { all.Verification.Done = run.End().Size })
	}
	err, head, now := run.CheckEnd(end), run.End(), store.TimeOf(n.Now())
	scan := ledger.Scan{OK: err == nil, To: head.Size, Head: head.Chain[:], At: now, Recorded: now}
	if fault := cmp.Or(run.Fault(), inTree); fault != nil {
		scan.OK, scan.BrokenAt, scan.Reason, err = false, fault.Index+1, string(fault.Reason), nil
	}
	return scan, err
}

// scanSegment takes damaged pages for damaged rows. It returns what is wrong with their tiles.
func (n *Node) scanSegment(run *ledgerchain.Run, to uint64) (inTree *ledgerchain.Fault, err error) {
	v := n.db.Latest()
	defer v.Close()
	defer func() {
		if fault := recover(); fault != nil {
			run.Damaged(fmt.Errorf("%v", fault))
		}
	}()
	defer store.CatchArchiveError(&err)
	from := run.End().Size
	ledgerchain.VerifyRows(v, run, to)
	return ledgerchain.VerifyTree(v, from, run.End().Size), nil
}

// endVerification records a result. A follower's success does not become the cluster's
// latest scan: it would hide a fault in the leader's copy.
func (n *Node) endVerification(by console.Requester, scan ledger.Scan, failed error) {
	defer n.jobs.change(func(all *console.Jobs) {
		if all.Verification, all.Unverified = (console.Job{}), failed != nil; failed == nil {
			all.Verified = scan
		}
	})
	if failed != nil {
		n.logger.Warn("a verification came to no end", "err", failed)
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), readPatience)
	defer cancel()
	found := fmt.Sprintf("no fault up to entry %d", scan.To)
	if !scan.OK {
		found = fmt.Sprintf("broken at entry %d: %s", scan.BrokenAt, scan.Reason)
	}
	n.recordResult(ctx, by, "verify", found+" on "+n.dir.Identity.NodeID, nil)
	if scan.OK && (scan.To == 0 || !n.prepared.Load()) {
		return
	}
	if _, err := ledger.RecordScan.Submit(n.self(ctx), n, scan); err != nil {
		n.logger.Error("a verification is not recorded", "found", found, "err", err)
	}
}
