package task

import (
	"context"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/http/books/safeguarding"
	"coffer/store"
)

// After a comparison the task rests for a multiple of the time that it took: briefly before it looks at an import,
// and long before it looks at any other change.
const (
	importRest     = 4
	changeRest     = 100
	minCompareRest = time.Second
	maxCompareRest = 10 * time.Minute
)

// Safeguarding raises an alarm while a bank holds less than is owed, or the books do not explain its latest balance.
// It ends the alarm with its cause.
func Safeguarding() Task {
	var compared struct {
		imports, index uint64
		ended          time.Time
		took           time.Duration
	}
	return Task{
		Name: "safeguarding",
		Next: func(r store.Reader, now store.Time) (store.Time, bool) {
			imports, rest := safeguarding.Imports(r), min(max(changeRest*compared.took, minCompareRest), maxCompareRest)
			if imports == 0 && len(safeguardingAlarms(r)) == 0 || !ledger.Ready(r) {
				return 0, false
			}
			if imports != compared.imports {
				rest = importRest * compared.took
			} else if v, isView := r.(*store.View); isView && v.Applied().Index == compared.index {
				return 0, false
			}
			return now.Add((rest - time.Since(compared.ended)).Microseconds()), true
		},
		Pass: func(ctx context.Context, lead Lead) error {
			var comparison *safeguarding.Comparison
			var raised []fsm.Alarm
			began, next := time.Now(), compared
			if err := lead.Read(ctx, fsm.Stale, func(v *store.View) (err error) {
				next.imports, next.index, raised = safeguarding.Imports(v), v.Applied().Index, safeguardingAlarms(v)
				comparison, err = safeguarding.Open(ctx, v, lead)
				return err
			}); err != nil {
				return err
			}
			wanted, err := comparison.Alarms()
			if err != nil {
				return err
			}
			next.ended, next.took = time.Now(), time.Since(began)
			if err = changeAlarms(ctx, lead, raised, wanted); err == nil {
				compared = next
			}
			return err
		},
	}
}

// safeguardingAlarms returns those that are raised, without their times.
func safeguardingAlarms(r store.Reader) (raised []fsm.Alarm) {
	for _, a := range fsm.Alarms(r) {
		if a.Raised = 0; a.Kind == fsm.Safeguarding {
			raised = append(raised, a)
		}
	}
	return raised
}

// changeAlarms ends the alarms that are not wanted, and raises the missing ones. One with a new reason is raised anew.
func changeAlarms(ctx context.Context, lead Lead, raised, wanted []fsm.Alarm) error {
	for _, a := range raised {
		if slices.Contains(wanted, a) {
			continue
		}
		if err := submit(ctx, lead, fsm.DisarmAlarm, fsm.AlarmChange{Kind: a.Kind, Node: a.Node}); err != nil && !fsm.ErrAlarmNotFound.Is(err) {
			return err
		}
	}
	for _, a := range wanted {
		if slices.Contains(raised, a) {
			continue
		}
		if err := submit(ctx, lead, fsm.RaiseAlarm, fsm.AlarmChange{Kind: a.Kind, Node: a.Node, Reason: a.Reason}); err != nil {
			return err
		}
	}
	return nil
}
