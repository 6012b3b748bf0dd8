package task

import (
	"context"

	"coffer/fsm/screening"
	"coffer/http/service/screening/screener"
	"coffer/store"
)

// Screening checks the customers and payments that wait for it. Their money stands still until then.
func Screening(s *screener.Screener) Task {
	next := earliest(values(screening.Due), func(screening.Subject) store.Time { return 0 })
	return Task{
		Name: "screening",
		Next: func(r store.Reader, _ store.Time) (store.Time, bool) { return next(r) },
		Pass: recordChecks(s.CheckDue),
	}
}

// Rescreening checks everybody again, after an import and once a day.
func Rescreening(s *screener.Screener) Task {
	return Task{Name: "rescreening", Next: screener.NextRound, Pass: recordChecks(s.CheckRound)}
}

// recordChecks takes a new set for no failure: the next pass matches with it.
func recordChecks(check func(context.Context) (screening.Checks, error)) func(context.Context, Lead) error {
	return func(ctx context.Context, lead Lead) error {
		checks, err := check(ctx)
		if err == nil {
			err = submit(ctx, lead, screening.RecordChecks, checks)
		}
		if screening.ErrOutdated.Is(err) {
			return nil
		}
		return err
	}
}
