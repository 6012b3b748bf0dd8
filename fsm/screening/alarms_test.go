package screening_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/screening"
	"coffer/store"
)

// alarmsAfter lets time pass, and returns what the alarms of one kind are about.
func alarmsAfter(b *bank.Bank, microseconds int64, kind string) (about []string) {
	b.Advance(microseconds)
	b.Set("QPAYNET_FEE_PPM", "1000") // Alarms go by the time of the last entry.
	b.Read(func(v *store.View) {
		for _, a := range screening.Alarms(v) {
			if a.Kind == kind {
				about = append(about, a.Node)
			}
		}
	})
	return about
}

var none []string

func TestOnlyAnAuthoritysListGoesStale(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.ImportList()
	official := b.NextVersion("un", screening.Stop)
	official.Official = true
	bank.By(b, bank.Root, screening.Switch, official)
	b.Equal(alarmsAfter(b, 47*store.Hour, screening.ListStale), none)
	b.Equal(alarmsAfter(b, store.Hour, screening.ListStale), []string{"un"})
	b.Advance(42 * store.Day)
	bank.By(b, bank.Root, screening.Switch, official)
	b.Equal(alarmsAfter(b, 0, screening.ListStale), none)
	b.Equal(alarmsAfter(b, store.Day, screening.ListStale), []string{"un"})
}

func TestLateRoundsAndChecksRaiseAnAlarm(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Equal(alarmsAfter(b, store.Day, screening.Behind), none)
	b.ImportList()
	b.Equal(alarmsAfter(b, 59*store.Minute, screening.Behind), none)
	b.Equal(alarmsAfter(b, store.Minute, screening.Behind), []string{"customers"})
	finishRound(b)
	b.Register("ann@example.org")
	b.Equal(alarmsAfter(b, 4*store.Minute, screening.Behind), none)
	b.Equal(alarmsAfter(b, store.Minute, screening.Behind), []string{"checks"})
	b.PassChecks()
	b.Clock = b.Clock.Day().Add(store.Day)
	b.Equal(alarmsAfter(b, 59*store.Minute, screening.Behind), none)
	b.Equal(alarmsAfter(b, store.Minute, screening.Behind), []string{"customers"})
}

func TestOpenCasesAndUnfiledReportsRaiseAnAlarm(t *testing.T) {
	o := start(t)
	o.Stop(o.annsRef())
	o.Equal(alarmsAfter(o.Bank, 0, screening.Waiting), []string{"cases"})
	blocked := o.Decide(o.annsRef().ID, screening.Block)
	o.Equal(alarmsAfter(o.Bank, 0, screening.Waiting), []string{"reports"})
	bank.By(o.Bank, o.olga, screening.FileReport, screening.Filing{Case: blocked.ID})
	o.Equal(alarmsAfter(o.Bank, 0, screening.Waiting), none)
}

func TestAnAlarmBeginsWithItsCause(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	official := b.NextVersion("un", screening.Stop)
	official.Official = true
	bank.By(b, bank.Root, screening.Switch, official)
	imported := b.Clock
	b.Equal(alarmsAfter(b, 9*store.Day, screening.ListStale), []string{"un"})
	b.Read(func(v *store.View) { b.Equal(screening.Alarms(v)[0].Raised, imported.Add(48*store.Hour)) })
}
