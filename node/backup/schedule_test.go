package backup

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/http/admin"
	"coffer/node/envelope"
	"coffer/node/offline"
	"coffer/snapshot"
)

func TestBackupsAreKeptByTheRule(t *testing.T) {
	plan := Plan{Keep: 3, Weeks: 2, Months: 3}
	var kept []time.Time
	add := func(at time.Time) (days string) {
		kept = append(kept, at)
		expired := plan.Expired(kept)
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
	secret, hybrid, _ := envelope.GenerateKey()
	_, classic, _ := generateClassicKey()
	for name, plan := range map[string]Plan{
		"no period":     {Keep: 1},
		"an odd period": {Keep: 1, Every: 7 * time.Hour},
		"nothing kept":  {Every: time.Hour},
		"a secret key":  {Keep: 1, Every: time.Hour, Recipients: []string{secret}},
		"two kinds":     {Keep: 1, Every: time.Hour, Recipients: []string{hybrid, classic}},
	} {
		plan.Dir = "backups"
		if err := plan.Check(); err == nil || strings.Contains(err.Error(), secret) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestOnlyAVerifiedBackupReplacesAnother(t *testing.T) {
	t.Parallel()
	_, recipient, _ := generateClassicKey()
	plan := Plan{Dir: t.TempDir(), Every: 24 * time.Hour, Keep: 1, Recipients: []string{recipient}}
	h := newHost(t, plan)
	s := h.newSchedule()
	hour := func(n int) time.Time { return time.Date(2026, 3, 1, n, 0, 0, 0, time.UTC) }
	ahead, foreign, aside := s.path(hour(9000)), filepath.Join(plan.Dir, "~20200101T000000Z.coffer"), filepath.Join(plan.Dir, s.prefix+"unverified")
	damaged := h.container(t, admin.BackupOrder{Unencrypted: true})
	damaged[len(damaged)/2] ^= 1
	if err := errors.Join(os.WriteFile(ahead, nil, 0o600), os.WriteFile(foreign, nil, 0o600), os.WriteFile(aside, damaged, 0o600)); err != nil {
		t.Fatal(err)
	}
	if err := s.publish(t.Context(), aside, s.path(hour(1)), nil); offline.VerifyCode(err) != offline.VerifyDamaged {
		t.Errorf("a damaged backup: %v", err)
	}
	step := func(now, kept, next int, failing bool) {
		t.Helper()
		s.step(t.Context(), hour(now))
		files, _ := filepath.Glob(filepath.Join(plan.Dir, "*"))
		got := []any{files, h.kept, h.failing, h.Dir.Has(backupScratch), s.next}
		if diff := cmp.Diff([]any{[]string{s.path(hour(kept)), ahead, foreign}, 1, failing, false, hour(next)}, got); diff != "" {
			t.Fatalf("hour %d (-want +got):\n%s%v", now, diff, h.alerts)
		}
	}
	step(5, 5, 24, false)
	s = h.newSchedule() // as after a restart
	step(6, 5, 24, false)
	s.plan.Recipients = []string{"none"}
	step(24, 5, 25, true)
	step(24, 5, 25, true)
	if alerts := len(h.alerts); alerts != 1 {
		t.Errorf("%d alerts of one failure", alerts)
	}
	s.plan = plan
	step(25, 25, 48, false)

	h.DiskReserve = 1 << 60
	if err := h.CheckRoom(plan.Dir); !errors.Is(err, snapshot.ErrNoSpace) {
		t.Errorf("without room: %v", err)
	}
}
