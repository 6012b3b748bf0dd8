package reputation_test

import (
	"math"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/reputation"
	"coffer/store"
)

// closeDays does what the leader does after midnight.
func closeDays(b *bank.Bank) {
	b.Helper()
	b.As(fsm.Actor{Kind: fsm.Node, ID: "n"})
	for range 10 {
		over := false
		b.Read(func(v *store.View) { over = reputation.DayIsOver(v, b.Clock) })
		if !over {
			return
		}
		fsmtest.Must(b.Machine, reputation.CloseDays, fsm.Nothing{})
	}
	b.Fatal("there is no end of old events")
}

// board is what everybody sees: scores of users, best first.
func board(b *bank.Bank) (list []int64) {
	b.Read(func(v *store.View) {
		for s := range reputation.Leaders(v, identity.AEVION, math.MaxInt64) {
			list = append(list, s.Score)
			if got := reputation.Of(v, identity.AEVION, s.User).Public(); got != s {
				b.Errorf("%s is shown as %+v and as %+v", s.User, got, s)
			}
		}
	})
	return list
}

func TestEverybodySeesTheScoresOfTheLastMidnight(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Set("ZTIDE_PUBLIC_SCORES", "daily")
	b.Clock = b.Clock.Day().Add(store.Day + store.Hour)
	earn := func(user string, weight int64) { ingest(service(b), user, weight) }
	want := func(scores ...int64) {
		t.Helper()
		closeDays(b)
		if got := board(b); !slices.Equal(got, scores) {
			t.Errorf("everybody sees %v, want %v", got, scores)
		}
	}
	earn("usr_1", 5)
	earn("usr_2", 3)
	want()
	b.Equal(b.Score("usr_1"), int64(5))
	b.Clock += store.Time(store.Day)
	want(5, 3)
	earn("usr_2", 4)
	earn("usr_2", 4)
	want(5, 3)
	b.Clock += store.Time(store.Day)
	earn("usr_2", 100) // before the day behind it is closed
	want(11, 5)
	b.Set("ZTIDE_PUBLIC_SCORES", "live")
	earn("usr_1", 1)
	want(11, 6)
	earn("usr_2", 1)
	want(112, 6)
	b.Set("ZTIDE_PUBLIC_SCORES", "daily")
	earn("usr_1", 1)
	want(112, 6) // what was seen already stays
	b.Clock += store.Time(store.Day)
	want(112, 7)
}

func TestDaysAreKeptForAMonth(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	for range 40 {
		b.Clock = b.Clock.Day().Add(store.Day + store.Hour)
		ingest(service(b), "usr_1", 1)
		ingest(service(b), "usr_1", 2)
		closeDays(b)
	}
	b.Read(func(v *store.View) {
		var days, weight, events int64
		for d := range reputation.Earned(v, identity.AEVION, b.Clock.Add(-60*store.Day), b.Clock) {
			days, weight, events = days+1, weight+d.Weight, events+d.Events
		}
		b.Equal([]int64{days, weight, events}, []int64{31, 93, 62})
		open := 0
		for range reputation.Open(v, identity.AEVION, 0) {
			open++
		}
		b.Equal(open, 2) // today's
	})
}
