package cluster

import (
	"errors"
	"sync/atomic"
	"testing"
	"time"
)

func TestAHeldLogKeepsItsEntriesUntilItIsLetGo(t *testing.T) {
	t.Parallel()
	var held atomic.Bool
	held.Store(true)
	cfg := testConfig(t.TempDir())
	cfg.HoldLog = held.Load
	cfg.Timing = LAN()
	cfg.Timing.TrailingLogs = minTrailing
	logFile{first: 1, count: 2600, size: 100}.write(t, cfg.Dir)
	n := start(t, cfg, &stateFile{}, testHooks{budget: 10 * time.Millisecond})
	truncateAt := func(isPlanned func(trailing uint64) bool) error {
		eventually(t, "the plan is renewed", func() bool { return isPlanned(n.Status().Trailing) })
		n.propose(t, "one more")
		if err := n.Truncate(); err != nil {
			t.Fatal(err)
		}
		_, err := n.Entry(2)
		return err
	}
	if err := truncateAt(func(trailing uint64) bool { return trailing > minTrailing }); err != nil {
		t.Errorf("a held log gives %v", err)
	}
	if _, err := n.Entry(n.Status().Last + 1); err == nil || errors.Is(err, ErrTruncated) {
		t.Errorf("an entry that is not applied gives %v", err)
	}
	held.Store(false)
	if err := truncateAt(func(trailing uint64) bool { return trailing == minTrailing }); !errors.Is(err, ErrTruncated) {
		t.Errorf("a log that was let go gives %v", err)
	}
}
