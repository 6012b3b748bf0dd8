package screening_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

func nextRound(b *bank.Bank, matcher int64) (next screening.Round, due store.Time) {
	b.Read(func(v *store.View) { next, due = screening.NextRound(v, matcher, b.Clock) })
	return next, due
}

func TestARoundGoesOnFromItsStoredPlace(t *testing.T) {
	o := start(t)
	step := func(from, to string) screening.Checks {
		return screening.Checks{Basis: o.Basis(), Step: &screening.Step{From: []byte(from), To: []byte(to), Checked: 10}}
	}
	bank.By(o.Bank, leader, screening.RecordChecks, step("", "a"))
	second := step("a", "b")
	second.Checks = []screening.Check{{Ref: o.annsRef(), Findings: []screening.Finding{bank.Hit("pair")}}}
	bank.By(o.Bank, leader, screening.RecordChecks, second)
	o.Equal(o.annPays(), false)

	o.Reopen(false)
	next, due := nextRound(o.Bank, bank.Matcher)
	o.Equal([]any{string(next.Place), due}, []any{"b", o.Clock})
	_ = refuses(o.Bank, leader, screening.RecordChecks, second, screening.ErrOutdated)
	bank.By(o.Bank, leader, screening.RecordChecks, step("b", ""))
	s := stateOf(o.Bank)
	o.Equal([]any{s.Running, s.Finished.Checked, s.Finished.Hits, s.UnscreenedSince}, []any{screening.Round{}, int64(30), int64(1), store.Time(0)})
}

func TestANewSetBeginsARoundAgain(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.ImportList()
	bank.By(b, leader, screening.RecordChecks, screening.Checks{Basis: b.Basis(), Step: &screening.Step{To: []byte("a")}})
	b.ImportList()
	_ = refuses(b, leader, screening.RecordChecks, screening.Checks{Basis: b.Basis(), Step: &screening.Step{From: []byte("a")}}, screening.ErrOutdated)
	next, _ := nextRound(b, bank.Matcher)
	b.Equal(next, screening.Round{Basis: b.Basis()})
}

func TestWhenTheNextRoundIsDue(t *testing.T) {
	const offset = 5 * store.Hour
	midnight := fsmtest.Start.Add(offset).Day().Add(store.Day - offset)
	for name, c := range map[string]struct {
		happens func(*bank.Bank)
		matcher int64
		waits   bool
		since   uint64
	}{
		"at the ledger's midnight if nothing changes": {func(*bank.Bank) {}, bank.Matcher, true, 0},
		"with all entries once that has passed":       {func(b *bank.Bank) { b.Clock = midnight; b.ImportList() }, bank.Matcher, false, 0},
		"with the fresh entries after an import":      {func(b *bank.Bank) { b.ImportList() }, bank.Matcher, false, 1},
		"with all entries for another matcher":        {func(b *bank.Bank) { b.ImportList() }, bank.Matcher + 1, false, 0},
		"with all entries for another threshold":      {func(b *bank.Bank) { b.Set(settings.ScreeningThreshold.Name, "70") }, bank.Matcher, false, 0},
	} {
		t.Run(name, func(t *testing.T) {
			b := bank.New(t, fsmtest.Options{})
			b.SetZone("Asia/Almaty", ledger.Shift{Offset: offset / store.Second})
			b.ImportList()
			finishRound(b)
			c.happens(b)
			want := b.Clock
			if c.waits {
				want = midnight
			}
			next, due := nextRound(b, c.matcher)
			b.Equal([]any{next.Since, due}, []any{c.since, want})
		})
	}
}
