package task

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/http/service/books/safeguarding"
	"coffer/node/alarm"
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

// Safeguarding raises an alarm while a bank holds less than is owed, the books do not explain its latest balance, or money lacks cover.
// It ends the alarm with its cause.
func Safeguarding() Task { return SafeguardingWith(nil) }

// SafeguardingWith is Safeguarding with the raiser of the node, which also logs each change. The raiser may be nil.
func SafeguardingWith(alarms *alarm.Raiser) Task {
	var compared struct {
		imports, index uint64
		ended          time.Time
		took           time.Duration
	}
	return Task{
		Name: "safeguarding",
		Next: func(r store.Reader, now store.Time) (store.Time, bool) {
			imports, rest := safeguarding.Imports(r), min(max(changeRest*compared.took, minCompareRest), maxCompareRest)
			isUnused := imports == 0 && !safeguarding.NeedsCover(r) && !slices.ContainsFunc(fsm.Alarms(r), isSafeguarding)
			if isUnused || !ledger.Ready(r) {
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
			began, next := time.Now(), compared
			if err := lead.Read(ctx, fsm.Stale, func(v *store.View) (err error) {
				next.imports, next.index = safeguarding.Imports(v), v.Applied().Index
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
			err = cmp.Or(alarms, raiserOf(ctx, lead)).Sync(ctx, isSafeguarding, wanted)
			if err == nil {
				compared = next
			}
			return err
		},
	}
}

func isSafeguarding(a fsm.Alarm) bool { return a.Kind == fsm.Safeguarding }

// raiserOf returns a raiser that works through a lead for one pass, and logs nothing.
func raiserOf(ctx context.Context, lead Lead) *alarm.Raiser {
	return &alarm.Raiser{
		NodeID: lead.Caller(ctx).Origin().Actor.ID,
		Read: func(read func(*store.View)) {
			// A stale read of the alarms waits for nothing and needs no archive, so it does not fail.
			_ = lead.Read(ctx, fsm.Stale, func(v *store.View) error {
				read(v)
				return nil
			})
		},
		Proposer: lead,
		Votes:    func(string) bool { return true }, // A leader has a vote.
		Logger:   slog.New(slog.DiscardHandler),
	}
}
