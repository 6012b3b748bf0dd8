package node

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/node/offline"
	"coffer/snapshot"
)

func TestBackupsAreKeptByTheRule(t *testing.T) {
	plan := BackupPlan{Keep: 3, Weeks: 2, Months: 3}
	var kept []time.Time
	add := func(at time.Time) (days string) {
		kept = append(kept, at)
		expired := plan.expired(kept)
		kept = slices.DeleteFunc(kept, func(at time.Time) bool { return slices.Contains(expired, at) })
		for _, at := range kept {
			days += at.Format(" 01-02")
		}
		return days
	}
	got := ""
	for day := range 107 { // until Friday, 17 April
		got = add(time.Date(2026, 1, 1+day, 0, 0, 1, 0, time.UTC))
	}
	if want := " 02-01 03-01 04-01 04-06 04-13 04-15 04-16 04-17"; got != want {
		t.Errorf("kept%s, want%s", got, want)
	}
	if got, want := add(time.Date(2036, 4, 30, 0, 0, 0, 0, time.UTC)), " 03-01 04-01 04-13 04-16 04-17 04-30"; got != want {
		t.Errorf("ten years later%s, want%s", got, want)
	}
}

func TestBackupPlansAreChecked(t *testing.T) {
	secret, hybrid, _ := snapshot.GenerateKey()
	_, classic, _ := generateClassicKey()
	for name, plan := range map[string]BackupPlan{
		"no period":     {Keep: 1},
		"an odd period": {Keep: 1, Every: 7 * time.Hour},
		"nothing kept":  {Every: time.Hour},
		"a secret key":  {Keep: 1, Every: time.Hour, Recipients: []string{secret}},
		"two kinds":     {Keep: 1, Every: time.Hour, Recipients: []string{hybrid, classic}},
	} {
		plan.Dir = "backups"
		if err := plan.check(); err == nil || strings.Contains(err.Error(), secret) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestANodeBacksUpByItself(t *testing.T) {
	t.Parallel()
	secret, recipient, _ := snapshot.GenerateKey()
	plan := BackupPlan{Dir: t.TempDir(), Every: 24 * time.Hour, Keep: 2, Recipients: []string{recipient}}
	h := mustHost(t, t.TempDir(), func(c *Config) { c.Backups = plan })
	defer h.end(t)
	eventually(t, "a backup", func() bool { return h.jobs.get().Schedule.Kept > 0 })
	files, _ := filepath.Glob(filepath.Join(plan.Dir, "*.coffer"))
	if report, err := offline.VerifyBackup(t.Context(), files[0], []string{secret}, h.config.Secrets.Salt, offline.Archive{}, nil); err != nil || !report.Encrypted || !report.Keyed {
		t.Errorf("%+v, %v", report, err)
	}
}

func TestOnlyAVerifiedBackupReplacesAnother(t *testing.T) {
	t.Parallel()
	h := mustHost(t, t.TempDir())
	defer h.end(t)
	_, recipient, _ := generateClassicKey()
	plan := BackupPlan{Dir: t.TempDir(), Every: 24 * time.Hour, Keep: 1, Recipients: []string{recipient}}
	s := h.newBackupSchedule(plan)
	hour := func(n int) time.Time { return time.Date(2026, 3, 1, n, 0, 0, 0, time.UTC) }
	ahead, foreign, aside := s.path(hour(9000)), filepath.Join(plan.Dir, "~20200101T000000Z.coffer"), filepath.Join(plan.Dir, s.prefix+"unverified")
	damaged, _ := copyOf(t, h)
	damaged[len(damaged)/2] ^= 1
	if err := errors.Join(os.WriteFile(ahead, nil, 0o600), os.WriteFile(foreign, nil, 0o600), os.WriteFile(aside, damaged, 0o600)); err != nil {
		t.Fatal(err)
	}
	if err := s.publish(t.Context(), aside, s.path(hour(1)), nil); offline.VerifyCode(err) != offline.VerifyDamaged {
		t.Errorf("a damaged backup: %v", err)
	}
	step := func(now, kept, next int, failing float64) {
		t.Helper()
		eventually(t, "a step", func() bool { s.step(t.Context(), hour(now)); return s.next.Equal(hour(next)) })
		files, _ := filepath.Glob(filepath.Join(plan.Dir, "*"))
		got := []any{files, h.gauge(t, "coffer_backups_kept"), h.gauge(t, "coffer_backup_failing"), h.dir.Has(backupScratch)}
		if diff := cmp.Diff([]any{[]string{s.path(hour(kept)), ahead, foreign}, 1.0, failing, false}, got); diff != "" {
			t.Fatalf("hour %d (-want +got):\n%s%s", now, diff, h.log)
		}
	}
	step(5, 5, 24, 0)
	s = h.newBackupSchedule(plan) // as after a restart
	step(6, 5, 24, 0)
	s.plan.Recipients = []string{"none"}
	step(24, 5, 25, 1)
	step(24, 5, 25, 1)
	if alerts := strings.Count(h.log.String(), "a scheduled backup has failed"); alerts != 1 {
		t.Errorf("%d alerts of one failure", alerts)
	}
	s.plan = plan
	step(25, 25, 48, 0)

	cramped := backupSchedule{node: &Node{db: h.db, config: Config{DiskReserve: 1 << 60}}}
	if err := cramped.checkRoom(plan.Dir); !errors.Is(err, snapshot.ErrNoSpace) {
		t.Errorf("without room: %v", err)
	}
}

func (h *hosted) gauge(t *testing.T, name string) float64 {
	t.Helper()
	families, err := h.metrics.registry.Gather()
	for _, family := range families {
		if family.GetName() == name {
			return family.GetMetric()[0].GetGauge().GetValue()
		}
	}
	t.Fatalf("no %s: %v", name, err)
	return 0
}
