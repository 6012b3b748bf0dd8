package task

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"coffer/fsm"
	"coffer/store"
)

// busy is a leader whose log never rests. Its reads have no state.
type busy struct{ Lead }

func (busy) Watch() (<-chan struct{}, func()) {
	signal := make(chan struct{})
	close(signal)
	return signal, func() {}
}

func (busy) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) error {
	return read(nil)
}

// failing is what an Observer has heard of a task that is always due.
type failing struct {
	pauses           []time.Duration // between its passes
	failures, alerts int
	log              bytes.Buffer
}

// runFailing runs a task for so many passes, of which those fail that fails names.
func runFailing(t *testing.T, passes int, fails func(pass int) bool) *failing {
	t.Helper()
	f := new(failing)
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		var last time.Time
		pass := func(context.Context, Lead) error {
			if !last.IsZero() {
				f.pauses = append(f.pauses, time.Since(last))
			}
			if last = time.Now(); len(f.pauses) == passes {
				cancel()
			}
			if fails(len(f.pauses)) {
				return errors.New("535 wrong password")
			}
			return nil
		}
		due := func(_ store.Reader, now store.Time) (store.Time, bool) { return now, true }
		Run(ctx, []Task{{Name: "mail", Next: due, Pass: pass}}, busy{}, Observer{
			Logger: slog.New(slog.NewTextHandler(&f.log, nil)), Failed: func(string) { f.failures++ }, Alert: func(string, ...any) { f.alerts++ },
		})
	})
	return f
}

func TestPausesOfAFailingTaskGrowWhateverIsWritten(t *testing.T) {
	const passes = 80
	f := runFailing(t, passes, func(int) bool { return true })
	want, capped := time.Second, map[time.Duration]bool{}
	for i, got := range f.pauses {
		if got > want || got < want*3/4 {
			t.Errorf("pause %d is %v, want %v or up to a quarter less", i, got, want)
		}
		if want == 5*time.Minute {
			capped[got] = true
		}
		want = min(2*want, 5*time.Minute)
	}
	if len(capped) < 2 {
		t.Errorf("the longest pauses have no jitter: %v", capped)
	}
	// The pass during which the leadership ends is no failure.
	if logged := strings.Count(f.log.String(), "level=WARN"); f.failures != passes || logged != passes || f.alerts != 1 {
		t.Errorf("%d failures are counted, %d logged, with %d alerts", f.failures, logged, f.alerts)
	}
}

func TestASuccessMakesThePauseShortAgain(t *testing.T) {
	f := runFailing(t, 7, func(pass int) bool { return pass != 5 })
	if f.pauses[4] < 12*time.Second || f.pauses[5] > beat || f.pauses[6] > time.Second || f.alerts != 0 {
		t.Errorf("pauses are %v, with %d alerts", f.pauses, f.alerts)
	}
	if !strings.Contains(f.log.String(), `msg="leader task has recovered" task=mail failures=5`) {
		t.Errorf("the log says\n%s", &f.log)
	}
}

func TestTheNewestAlertsOutlastAPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		heard := make(chan string, 1)
		go func() {
			for _, text := range []string{"b", "c", "d"} {
				heard <- text
			}
		}()
		if got := gather(t.Context(), time.Minute, heard, []string{"a"}); len(got) != 2 || got[1] != "d" {
			t.Errorf("%q wait, want c and d", got)
		}
	})
}
