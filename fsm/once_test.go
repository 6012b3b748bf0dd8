package fsm_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/store"
)

func TestTheSameRequestAppliesOnce(t *testing.T) {
	p := newProbe(t, fsmtest.Options{})
	r := p.ask(1, "a", 5)
	first := p.Apply(r)[0]
	for range 3 {
		again := p.Apply(r)[0]
		p.Equal(again.Replayed, true)
		again.Replayed = false
		p.Equal(again, first)
	}
	p.Equal(p.value("a"), int64(5))
	p.Equal(len(p.seen()), 1)
}

func TestTheSameRequestTwiceInOneEntryAppliesOnce(t *testing.T) {
	p := newProbe(t, fsmtest.Options{})
	r, other := p.ask(1, "a", 5), p.ask(2, "a", 7)
	got := p.Apply(r, r, other, r)
	p.Equal([]bool{got[0].Replayed, got[1].Replayed, got[2].Replayed, got[3].Replayed}, []bool{false, true, false, true})
	p.Equal(result[added](p, got[1]), result[added](p, got[0]))
	p.Equal(result[added](p, got[3]), result[added](p, got[0]))
	p.Equal(p.value("a"), int64(12))
}

func TestAnotherBodyUnderTheSameIDIsRefused(t *testing.T) {
	p := newProbe(t, fsmtest.Options{})
	first := p.Apply(p.ask(1, "a", 5))[0]
	got := p.Apply(p.ask(1, "a", 6))[0]
	p.Equal(code(got), "idempotency_key_reused")
	p.Equal(got.Index, first.Index)
	p.Equal(got.Replayed, false)
	p.Equal(len(got.Result), 0)
	p.Equal(p.value("a"), int64(5))
	p.Equal(p.Apply(p.ask(1, "a", 5))[0].Replayed, true)
	inOne := p.Apply(p.ask(2, "a", 1), p.ask(2, "a", 2))
	p.Equal(code(inOne[1]), "idempotency_key_reused")
}

func TestRequestsAreRememberedAcrossRestarts(t *testing.T) {
	for _, flushed := range []bool{true, false} {
		p := newProbe(t, fsmtest.Options{})
		first := p.Apply(p.ask(1, "a", 5))[0]
		p.Reopen(flushed)
		again := p.Apply(p.ask(1, "a", 5))[0]
		p.Equal(again.Replayed, true)
		p.Equal(again.Index, first.Index)
		p.Reopen(!flushed)
		p.Equal(code(p.Apply(p.ask(1, "a", 6))[0]), "idempotency_key_reused")
		p.Equal(p.value("a"), int64(5))
	}
}

// pass lets time go by while the log is written to: an entry a minute.
func (p *probe) pass(microseconds int64) {
	for end := p.Clock.Add(microseconds); p.Clock < end; {
		p.Clock = min(p.Clock.Add(store.Minute), end) - 1 // Apply adds one
		p.Apply()
	}
}

func TestRequestsAreForgottenByTheAgeOfTheLog(t *testing.T) {
	const keep = 90 * store.Minute
	for _, c := range []struct {
		name    string
		after   int64
		forgets bool
	}{
		{"one microsecond early", keep - 1, false},
		{"to the microsecond", keep, true},
		{"while its partition still exists", keep + store.Minute, true},
		{"long after its partition is gone", 9 * store.Hour, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := newProbe(t, fsmtest.Options{Retention: func(store.Reader) int64 { return keep }})
			p.Apply(p.ask(1, "a", 5))
			p.pass(c.after - 1) // the entry that asks again adds one
			got := p.Apply(p.ask(1, "a", 5))[0]
			p.Equal(got.Replayed, !c.forgets)
			want := int64(5)
			if c.forgets {
				want = 10
			}
			p.Equal(p.value("a"), want)
			if c.forgets { // from then on it is known again
				p.Equal(p.Apply(p.ask(1, "a", 5))[0].Replayed, true)
			}
			p.Equal(p.value("a"), want)
		})
	}
}

func TestOldPartitionsOfRequestsAreDropped(t *testing.T) {
	p := newProbe(t, fsmtest.Options{Retention: func(store.Reader) int64 { return store.Hour }})
	for i := range byte(20) {
		p.Apply(p.ask(i+1, "a", 1))
		p.pass(20 * store.Minute)
	}
	kept := 0
	for _, row := range p.Dump() {
		if contains(row, "system.request_ids/") {
			kept++
		}
	}
	if kept < 4 || kept > 8 {
		t.Errorf("%d requests are kept, an hour holds three and the hour before may stand", kept)
	}
}

// A payment that is asked for again must not be made again because some leader's
// clock was wrong meanwhile, or because the cluster stood still.
func TestAWrongClockMakesNobodyPayTwice(t *testing.T) {
	for name, steps := range map[string][]int64{
		"a day ahead for one entry":       {25 * store.Hour, -25 * store.Hour},
		"ahead again and again":           {25 * store.Hour, -25 * store.Hour, 400 * store.Day, -400 * store.Day, 25 * store.Hour, -25 * store.Hour},
		"ahead for good":                  {400 * store.Day},
		"behind for one entry":            {-30 * store.Day, 30 * store.Day},
		"a cluster that was off a month":  {30 * store.Day},
		"two leaders that do not agree":   {store.Hour, -store.Hour, store.Hour, -store.Hour, store.Hour},
		"ahead within the retention time": {store.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			p := newProbe(t, fsmtest.Options{})
			p.Apply(p.ask(1, "a", 5))
			for i, step := range steps {
				p.Advance(step)
				p.Apply(p.ask(byte(i+2), "b", 1))
			}
			p.Equal(p.Apply(p.ask(1, "a", 5))[0].Replayed, true)
			p.Equal(p.value("a"), int64(5))
		})
	}
}

// What a wrong clock has done is over once it is right: ids grow old as before.
func TestRequestsAreForgottenInTimeAfterAWrongClock(t *testing.T) {
	p := newProbe(t, fsmtest.Options{Retention: func(store.Reader) int64 { return store.Hour }})
	p.Advance(400 * store.Day)
	p.Apply(p.ask(1, "a", 5))
	p.Advance(-400 * store.Day)
	p.pass(store.Hour + store.Minute) // the first entry cannot tell how long after the one before it is
	p.Equal(p.Apply(p.ask(1, "a", 5))[0].Replayed, false)
}

func TestForgottenRejectionsMayBeTriedAgain(t *testing.T) {
	p := newProbe(t, fsmtest.Options{})
	refused := p.ask(1, "a", -3)
	p.Equal(code(p.Apply(refused)[0]), "too_low")
	p.Equal(p.value("a"), int64(0))
	p.Equal(len(p.seen()), 0)
	p.Apply(p.ask(2, "a", 10))
	again := p.Apply(refused)[0]
	p.Equal(code(again), "")
	p.Equal(again.Replayed, false)
	p.Equal(p.value("a"), int64(7))
}

func TestKeptRejectionsAreAnsweredAgain(t *testing.T) {
	p := newProbe(t, fsmtest.Options{})
	refused := p.ask(1, "a", -3)
	refused.KeepRejection = true
	first := p.Apply(refused)[0]
	p.Equal(code(first), "too_low")
	p.Apply(p.ask(2, "a", 10))
	again := p.Apply(refused)[0]
	p.Equal(again.Replayed, true)
	p.Equal(again.Rejection, first.Rejection)
	p.Equal(p.value("a"), int64(10))
	p.Equal(code(p.Apply(p.ask(1, "a", 3))[0]), "idempotency_key_reused")
}

func TestDeclinedRequestsKeepTheirWrites(t *testing.T) {
	p := newProbe(t, fsmtest.Options{})
	r := fsmtest.Request(p.Machine, act, behave{How: "decline"})
	for i := range int64(3) { // not remembered: it declines, and writes, anew
		got := p.Apply(r)[0]
		p.Equal(code(got), "too_low")
		p.Equal(got.Replayed, false)
		p.Equal(p.value("acts"), i+1)
	}
	r = fsmtest.Request(p.Machine, act, behave{How: "decline"})
	r.KeepRejection = true
	p.Equal(p.Apply(r)[0].Replayed, false)
	p.Equal(p.value("acts"), int64(4))
	got := p.Apply(r)[0]
	p.Equal(got.Replayed, true)
	p.Equal(code(got), "too_low")
	p.Equal(p.value("acts"), int64(4))
}

func TestAReplayObservesItself(t *testing.T) {
	replays, rejected := 0, []string{}
	p := newProbe(t, fsmtest.Options{Observe: fsm.Observer{
		Replayed: func() { replays++ },
		Rejected: func(command, code string) { rejected = append(rejected, command+" "+code) },
	}})
	p.Apply(p.ask(1, "a", 5), p.ask(1, "a", 5), p.ask(2, "a", -9))
	p.Equal(replays, 1)
	p.Equal(rejected, []string{"probe.add/1 too_low"})
}
