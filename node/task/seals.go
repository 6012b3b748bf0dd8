package task

import (
	"context"
	"crypto/rand"
	"time"

	"coffer/fsm"
	"coffer/fsm/audit/seal"
	"coffer/fsm/modules"
	"coffer/fsm/settings"
	"coffer/store"
)

// Seals commits all balances to the chain when a day or a month with entries is over.
func Seals() Task { return Task{Name: "seals", Next: nextSeal, Pass: closePeriod} }

func nextSeal(r store.Reader, _ store.Time) (store.Time, bool) {
	every := settings.SealEvery.Of(r)
	if every == settings.Never {
		return 0, false
	}
	since, open := seal.OpenSince(r)
	year, month, day := since.Std().UTC().Date()
	if every == settings.Month {
		month, day = month+1, 0
	}
	return store.TimeOf(time.Date(year, month, day+1, 0, 0, 0, 0, time.UTC)), open
}

func closePeriod(ctx context.Context, lead Lead) error {
	var period seal.Period
	_, _ = rand.Read(period.Key[:]) // it never fails
	err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		period = seal.PeriodOf(v, period.Key, modules.All())
		return nil
	})
	if err != nil {
		return err
	}
	if _, err = seal.ClosePeriod.Submit(lead.Caller(ctx), lead, period); err != nil {
		pause(ctx, longestWait) // each try reads every account
	}
	return err
}
