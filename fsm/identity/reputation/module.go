package reputation

import (
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:     "reputation",
		Tables:   fsm.Tables{Unbound: []store.Shape{scores, totals, events, days, closed}},
		Commands: []fsm.Handler{fsm.Handle(IngestEvent, ingest), fsm.Handle(ClaimStreak, claimStreak), fsm.Handle(CloseDays, closeDays)},
		Invariants: []fsm.Invariant{
			{Name: "scores are the sums of their events", Check: scoresAddUp},
			{Name: "scores that everybody sees are those of an event", Check: shownAreOfEvents},
			{Name: "totals are the sums of all scores", Check: totalsAddUp},
		},
	}
}

func scoresAddUp(v *store.View) error {
	type sum struct{ score, events int64 }
	sums, numbers := map[tenantUser]sum{}, map[string]int64{}
	var last store.Time
	for i := range events.Length(v) {
		e := events.At(v, i)
		if e.At < last {
			return fmt.Errorf("event %d is older than the one before", i)
		}
		last = e.At
		if numbers[e.Tenant]++; e.Number != numbers[e.Tenant] {
			return fmt.Errorf("event %d is number %d of %s, not %d", i, numbers[e.Tenant], e.Tenant, e.Number)
		}
		user := store.PairOf(store.Text(e.Tenant), e.User)
		s := sums[user]
		sums[user] = sum{saturate(s.score, e.Weight), s.events + 1}
	}
	for _, s := range scores.Scan(v, store.All{}, nil) {
		user := store.PairOf(store.Text(s.Tenant), s.User)
		if want := sums[user]; want.score != s.Score || want.events != s.Events {
			return fmt.Errorf("score of %s in %s is %d after %d events, they say %d after %d",
				s.User, s.Tenant, s.Score, s.Events, want.score, want.events)
		}
		delete(sums, user)
	}
	if len(sums) > 0 {
		return fmt.Errorf("%d users have events but no score", len(sums))
	}
	return nil
}

func shownAreOfEvents(v *store.View) error {
	for _, s := range scores.Scan(v, store.All{}, nil) {
		if s.Shown == nil || s.Shown.Last == 0 {
			continue
		}
		if e := events.At(v, s.Shown.Last-1); e.User != s.User || e.Tenant != s.Tenant || e.Score != s.Shown.Score || e.At != s.Shown.LastAt {
			return fmt.Errorf("of %s in %s everybody sees %+v, the event says %+v", s.User, s.Tenant, *s.Shown, e)
		}
	}
	return nil
}

func totalsAddUp(v *store.View) error {
	sums := map[string]Totals{}
	for _, s := range scores.Scan(v, store.All{}, nil) {
		want := sums[s.Tenant]
		sums[s.Tenant] = Totals{Tenant: s.Tenant, Users: want.Users + 1, Events: want.Events + s.Events, Weight: saturate(want.Weight, s.Score)}
	}
	for _, have := range totals.Scan(v, store.All{}, nil) {
		if want := sums[have.Tenant]; have != want {
			return fmt.Errorf("totals are %+v, the scores give %+v", have, want)
		}
		delete(sums, have.Tenant)
	}
	if len(sums) > 0 {
		return fmt.Errorf("%d tenants have scores but no totals", len(sums))
	}
	return nil
}
