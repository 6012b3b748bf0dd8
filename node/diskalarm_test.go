package node

import (
	"log/slog"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/node/alarm/alarmtest"
)

func TestTheAlarmOfAFullDiskSaysWhenItHasRoomAgain(t *testing.T) {
	t.Parallel()
	m := fsmtest.New(t, fsmtest.Options{Modules: modules.All()})
	alarms := alarmtest.Raiser(m, "a", "a")
	d := newDisk(t.TempDir(), 100, slog.New(slog.DiscardHandler))
	const low = "the disk has less than 400 B free, which is four times --disk-reserve"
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
