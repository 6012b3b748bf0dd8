package task

import (
	"context"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/http/api/clock"
	"coffer/ledgerchain"
	"coffer/store"
)

// stepEntries is how many entries are verified on one view; between steps
// others get the processor, and pages of the file are let go.
const stepEntries = 2 << 10

// scanPause keeps a chain that grows fast from being verified all the time.
const scanPause = 30 * store.Second

// longestUnscanned leaves a scan four hours to end within a day of the one before.
const longestUnscanned = 20 * store.Hour

// restPerWork paces a scan: it takes at most a third of a core, and of the disk's time.
const restPerWork = 2

// ChainScan verifies chain, tiles and Merkle root in the background and puts the result on
// record, so that chain/verify need not start at the first entry.
func ChainScan(salts *ledgerchain.KeyRing) Task {
	settling := Interval{Length: 10 * time.Minute}
	settling.Begin()
	return Task{
		Name:  "chainscan",
		Begin: settling.BeginOn,
		Next: func(r store.Reader, now store.Time) (store.Time, bool) {
			settled, _ := settling.Next(r, now)
			return nextScan(r, now, settled)
		},
		Pass: func(ctx context.Context, lead Lead) error {
			settling.Begin()
			return scanChain(ctx, lead, salts)
		},
	}
}

func scanInterval(r store.Reader) int64 { return min(settings.ChainScan.Of(r), longestUnscanned) }

// nextScan is due when the interval is over and the chain has grown, or when
// too much of it is not verified yet. A chain that has not grown is scanned daily,
// but not before a new leader has settled.
func nextScan(r store.Reader, now, settled store.Time) (store.Time, bool) {
	interval := scanInterval(r)
	size := ledgerchain.Size(r)
	latest, scanned := ledger.LatestScan(r)
	switch {
	case interval == 0 || size == 0:
		return 0, false
	case latest.To == size:
		return max(latest.At.Add(longestUnscanned), settled), true
	case !scanned:
		return now, true
	case latest.OK && size-latest.To > ledger.ScanTail:
		return latest.Recorded.Add(scanPause), true
	}
	return latest.At.Add(interval), true
}

func scanChain(ctx context.Context, lead Lead, salts *ledgerchain.KeyRing) error {
	var result ledger.Scan
	var size uint64
	err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		result, size = scanStart(v, store.TimeOf(clock.Now(lead))), ledgerchain.Size(v)
		return nil
	})
	if err != nil {
		return err
	}
	for done := false; !done; {
		began := time.Now()
		if done, err = scanStep(ctx, lead, salts, &result); err != nil {
			return err
		}
		if !done && result.To < size { // what came since is in memory, and has to be caught up with
			pause(ctx, restPerWork*time.Since(began))
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
	_, err = ledger.RecordScan.Submit(lead.Caller(ctx), lead, result)
	return err
}

// scanStart is where a scan begins: at the first entry once an interval, else
// where the scan before ended.
func scanStart(v *store.View, now store.Time) ledger.Scan {
	latest, scanned := ledger.LatestScan(v)
	if !scanned || !latest.OK || latest.At.Add(scanInterval(v)) <= now {
		return ledger.Scan{OK: true}
	}
	latest.Extends = true
	return latest
}

// scanStep verifies the next entries on a view of its own and tells whether the
// end, or a fault, is reached.
func scanStep(ctx context.Context, lead Lead, salts *ledgerchain.KeyRing, result *ledger.Scan) (done bool, err error) {
	err = lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		result.To = max(result.To, ledger.FirstUnarchived(v)) // What is archived was verified on its way there.
		found, err := ledger.Verify(v, salts, result.To, result.To+stepEntries)
		if err != nil {
			return err
		}
		if found.Fault == nil {
			found.Fault = ledgerchain.VerifyTree(v, found.From, found.To)
		}
		if found.Fault != nil {
			result.OK, result.BrokenAt, result.Reason = false, min(found.Fault.Index+1, found.To), string(found.Fault.Reason)
			done = true
			return nil
		}
		result.To, result.Head = found.To, found.Head[:]
		done = found.To == ledgerchain.Size(v)
		return nil
	})
	return done, err
}
