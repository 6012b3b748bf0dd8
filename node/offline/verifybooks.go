package offline

import (
	"cmp"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
	"coffer/node/datadir"
)

// balances compares the accounts, the chart, the seals and the closings with what the entries give.
func (v *verifier) balances(done *Check) error {
	p, err := v.readChain(done)
	if err != nil {
		return err
	}
	done.Rows = p.replayed
	v.progress(done.Name, v.report.Entries, v.report.Entries)
	err = p.stopped()
	if err != nil {
		return err
	}
	err = p.replay.Finish(0)
	if err != nil {
		return finding{err}
	}
	if s, isTrusted := p.replay.Books.TrustedSeal(); isTrusted {
		done.Note = fmt.Sprintf("only the earlier history is skipped, and nothing failed: later balances were recomputed from those that "+
			"coffer audit seal recorded at entry %d, which are taken on trust", s.Index)
		done.Skipped = true
	}
	return nil
}

// invariants checks what every entry preserves, and that the state is that of the ledger in node.json.
func (v *verifier) invariants(done *Check) error {
	restored := v.view.Applied().Epoch > 0 // A restored state keeps the row of its first cluster.
	if founded, ok := fsm.ClusterOf(v.view); ok && (founded.LedgerID != v.identity.LedgerID || founded.ID != v.identity.ClusterID && !restored) {
		done.add(fmt.Errorf("state.db belongs to ledger %s in cluster %s, but %s names ledger %s in cluster %s",
			founded.LedgerID, founded.ID, datadir.IdentityFile, v.identity.LedgerID, v.identity.ClusterID))
	}
	p, stopped := v.readChain(done)
	if stopped == nil {
		stopped = p.stopped()
	}
	err := v.judge(done, stopped)
	if err != nil {
		return err
	}
	var tasks []func() error
	shared := allRules()
	for _, module := range fsm.WithSystem(modules.All()) {
		for _, invariant := range module.Invariants {
			check := func() error { return invariant.Check(v.view) }
			if rule := slices.IndexFunc(shared, func(r ledger.Rule) bool { return r.Name == invariant.Name }); rule >= 0 {
				if rule == 0 || stopped != nil {
					continue
				}
				check = func() error { return p.replay.Finish(rule) }
			}
			tasks = append(tasks, func() error {
				if err := check(); err != nil {
					return finding{fmt.Errorf("%s: %s: %w", module.Name, invariant.Name, err)}
				}
				return nil
			})
		}
	}
	done.Rows = uint64(len(tasks))
	return v.sideBySide(done, tasks)
}

// sideBySide runs the tasks of a check on all cores, and judges their results in the order of the list.
func (v *verifier) sideBySide(done *Check, tasks []func() error) error {
	results := make([]error, len(tasks))
	finished := make(chan struct{}, len(tasks))
	var next atomic.Int64
	var workers sync.WaitGroup
	for range cmp.Or(v.given.Cores, runtime.GOMAXPROCS(0)) {
		workers.Go(func() {
			for i := int(next.Add(1)) - 1; i < len(tasks); i = int(next.Add(1)) - 1 {
				results[i] = v.ctx.Err()
				if results[i] == nil {
					results[i] = catch(tasks[i])
				}
				finished <- struct{}{}
			}
		})
	}
	for i := range tasks {
		<-finished
		v.progress(done.Name, uint64(i+1), uint64(len(tasks)))
	}
	workers.Wait()
	for _, result := range results {
		if err := v.judge(done, result); err != nil {
			return err
		}
	}
	return nil
}
