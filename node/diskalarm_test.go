package node

import (
	"log/slog"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/node/alarm/alarmtest"
)

func TestBeforeVersion6TheAlarmOfAFullDiskSaysWhenItHasRoomAgain(t *testing.T) {
	t.Parallel()
	m := fsmtest.New(t, fsmtest.Options{Modules: modules.All(), Version: 5})
	alarms := alarmtest.Raiser(m, "a", "a")
	alarms.Voters = func() int { return 3 }
	d := newDisk(t.TempDir(), 100, slog.New(slog.DiscardHandler))
	const low = "the disk has less than 400 B free (four times --disk-reserve); free some space, or enlarge the disk"
	for _, step := range []struct {
		free int64
		want string
	}{{900, ""}, {399, low}, {411, low}, {412, roomAgain}, {400, roomAgain}, {300, low}} {
		d.ask = func(string) (int64, error) { return step.free, nil }
		d.report(alarms)
		alarm, _ := alarms.Find(fsm.NoSpace, "a")
		m.Equal(alarm.Reason, step.want)
	}
}

func TestTheAlarmOfAFullDiskCountsTheVotersAndEndsByItself(t *testing.T) {
	t.Parallel()
	m := fsmtest.New(t, fsmtest.Options{Modules: modules.All()})
	alarms := alarmtest.Raiser(m, "a", "a")
	d := newDisk(t.TempDir(), 100, slog.New(slog.DiscardHandler))
	for _, step := range []struct {
		free            int64
		voters          int
		isRaised, stops bool
	}{{900, 3, false, false}, {399, 3, true, false}, {399, 2, true, true}, {411, 2, true, true}, {412, 2, false, false}} {
		d.ask = func(string) (int64, error) { return step.free, nil }
		alarms.Voters = func() int { return step.voters }
		d.report(alarms)
		m.Equal(alarms.IsRaised(fsm.NoSpace, "a"), step.isRaised)
		m.Equal(fsm.StopWrites(alarms.Stored()), step.stops)
	}
}
