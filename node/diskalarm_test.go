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
	for _, step := range []struct {
		free int64
		want string
	}{{900, ""}, {399, "399 bytes are left"}, {398, "399 bytes are left"}, {499, "399 bytes are left"}, {500, roomAgain}, {300, "300 bytes are left"}} {
		d.ask = func(string) (int64, error) { return step.free, nil }
		d.report(alarms)
		alarm, _ := alarms.Find(fsm.NoSpace, "a")
		m.Equal(alarm.Reason, step.want)
	}
}
