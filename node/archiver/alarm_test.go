package archiver_test

import (
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/node/alarm/alarmtest"
	"coffer/node/archiver"
	"coffer/store"
)

// start makes the service of a node that has just started. The function that it returns compares
// the alarm with what the scan knows, and returns the alarm.
func (s *shop) start(nodeID string) (*archiver.Service, func() fsm.Alarm) {
	alarms := alarmtest.Raiser(s.Machine, nodeID, "voter")
	service := archiver.NewService(archiver.Config{
		Disk: store.NewArchiveDisk(s.dir), Latest: s.View, Alarms: alarms, Logger: slog.New(slog.DiscardHandler),
		HasCaughtUp: func() bool { return true },
		Fatal:       func(err error) { s.Error(err) },
	})
	step := service.AlarmStep()
	return service, func() fsm.Alarm {
		step(s.Context())
		alarm, _ := alarms.Find(fsm.ArchiveUnreadable, nodeID)
		return alarm
	}
}

func (s *shop) scanAll(service *archiver.Service) {
	service.Look(s.Context())
	for service.VerifyNext(s.Context(), time.Now()) {
	}
	service.Check(s.Context(), service.NeededFiles())
}

func TestTheAlarmFollowsItsCauseAndOutlastsARestart(t *testing.T) {
	s, files := archived(t)
	path := filepath.Join(s.dir, files[0].Name())
	s.Equal(os.Rename(path, path+".away"), nil)
	service, alarm := s.start("voter")
	s.scanAll(service)
	missing := alarm()
	s.Equal(strings.Contains(missing.Reason, files[0].Name()), true)

	s.Equal(os.Rename(path+".away", path), nil)
	rot(t, path)
	s.scanAll(service)
	damaged := alarm()
	if damaged.Raised != missing.Raised || !strings.Contains(damaged.Reason, "damaged") {
		t.Errorf("after %+v the alarm is %+v", missing, damaged)
	}

	rot(t, path) // This mends it, which the next start must verify first.
	service, alarm = s.start("voter")
	s.Equal(alarm(), damaged)
	s.scanAll(service)
	s.Equal(alarm(), fsm.Alarm{})
}

// A node that has just joined often lacks the files, and the cluster takes no command of it.
func TestANodeWithoutAVoteSubmitsNoAlarm(t *testing.T) {
	s, files := archived(t)
	service, alarm := s.start("newcomer")
	entries := len(s.History())
	service.Failed(files[0], os.ErrNotExist)
	s.Equal([]any{alarm(), len(service.Problems()), len(s.History())}, []any{fsm.Alarm{}, 1, entries})
}
