package account_test

import (
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/outbox"
	"coffer/fsm/product/vaultspay/account"
	"coffer/store"
)

func TestAFinalDayNeverChangesAndIsToldOnce(t *testing.T) {
	f := newFixture(t)
	first := f.Clock.Day()
	date := func(days int64) store.Time { return first.Add(days * store.Day) }
	f.do(step{Movement: account.Purchased, Amount: 100, Charges: 2})
	f.do(step{Movement: account.Purchased, Amount: 50})
	f.Advance(store.Day + 13*store.Hour)
	for range 3 {
		f.AsNode(func() { fsmtest.Must(f.Machine, account.CloseDays, fsm.Nothing{}) })
	}
	f.Set("VAULTSPAY_TIMEZONE", "-05:00") // it is yesterday again
	f.do(step{Movement: account.Refunded, Amount: 50})

	f.Read(func(v *store.View) {
		for days, want := range map[int64][]account.Position{
			-40_000: nil, -1: nil,
			0: {{Currency: "AED", Closing: 848, Totals: []account.Total{
				{Movement: account.Charged, Count: 1, Amount: -2}, {Movement: account.Deposited, Count: 1, Amount: 1000}, {Movement: account.Purchased, Count: 2, Amount: -150},
			}}},
			1: {{Currency: "AED", Opening: 848, Closing: 848}},
			2: {{Currency: "AED", Opening: 848, Closing: 898, Totals: []account.Total{{Movement: account.Refunded, Count: 1, Amount: 50}}}},
		} {
			f.Equal(account.DayOf(v, f.own.Tenant, date(days)).Positions, want)
		}
		next, _ := account.NextClose(v)
		f.Equal([]store.Time{account.Running(v, f.own.Tenant, f.Clock), next}, []store.Time{date(2), date(3).Add(5 * store.Hour)})
		var told []string
		for n := range outbox.Published.Length(v) {
			if e := outbox.Published.At(v, n); e.Kind == account.ReadyEvent {
				told = append(told, e.Text("date"))
			}
		}
		f.Equal(told, []string{date(0).Std().Format(time.DateOnly), date(1).Std().Format(time.DateOnly)})
	})
}

func TestTheLastPartEndsWithTheDay(t *testing.T) {
	for lines, want := range map[uint64][3]uint64{0: {1, 8, 7}, 20_000: {1, 8, 20_007}, 20_001: {2, 20_008, 20_008}} {
		day := account.Day{Before: 7, Lines: lines}
		if first, last := day.Part(day.Parts()); [3]uint64{day.Parts(), first, last} != want {
			t.Errorf("%d lines: part %d has %d to %d, want %v", lines, day.Parts(), first, last, want)
		}
	}
}
