package dev_test

import (
	"context"
	"io"
	"log/slog"
	"math"
	"net/url"
	"os"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/http/api/clock/clocktest"
	"coffer/http/ledger/client"
	"coffer/node"
	"coffer/node/dev/sample"
	"coffer/store"
)

// startSample starts a node as coffer dev --sample does. The function that it returns loads the sample, and prints to out.
func startSample(t *testing.T, clock func() time.Time, out io.Writer) (s *site, load func(context.Context, *node.Node) error) {
	dir := must(os.MkdirTemp("", "dev")) // The path of a socket must be short.
	s = &site{t: t, config: node.Config{
		DataDir: dir, HTTPAddr: "127.0.0.1:0", Isolated: true, Strict: true, Clock: clock, FlushBytes: 64 << 20, FlushEvery: time.Minute, LogBudget: 1 << 30,
		Logger: slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn})),
	}}
	equal(t, s.config.Complete(settings.Development, func(string) (string, bool) { return "", false }), nil)
	load = must(node.WithSample(&s.config, out))
	s.config.Terminal = nil
	s.Node = must(node.Start(t.Context(), s.config))
	t.Cleanup(func() {
		equal(t, s.Stop(context.Background()), nil)
		equal(t, os.RemoveAll(dir), nil)
	})
	return s, load
}

// awkwardDates are instants at which a history of three months is easy to get wrong.
var awkwardDates = map[string]string{
	"the year ends during the load": "2027-12-31T23:59:58Z",
	"a month has just begun":        "2028-03-01T00:00:00Z",
	"a Sunday on the 31st":          "2027-10-31T12:00:00Z",
	"the day of a closing":          "2027-06-07T05:00:00Z",
}

func TestTheSampleIsWholeOnAnyDate(t *testing.T) {
	for name, instant := range awkwardDates {
		if testing.Short() && !strings.Contains(name, "closing") {
			continue
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var screen strings.Builder
			clock := clocktest.At(must(time.Parse(time.RFC3339, instant)))
			s, load := startSample(t, clock.Now, &screen)
			if err := load(t.Context(), s.Node); err != nil {
				t.Fatal(err)
			}
			earliest := clock.Now()
			if now := s.Now(); now.Before(earliest) || now.After(clock.Now()) {
				t.Errorf("the node's clock shows %v, want %v", now, earliest)
			}
			l := s.connect(regexp.MustCompile(`KEY=(\S+)`).FindStringSubmatch(screen.String())[1])
			l.hasTheSample()
			l.agreesWithBank()
			equal(t, s.alarms(), screening.Waiting)

			must(l.Advance(t.Context(), 3*day))
			equal(t, l.payIn("customers:ada-example", 50_00).Status, "booked")
			equal(t, must(l.SettlePayout(t.Context(), l.order("customers:ada-example", "after the load"))).Status, "settled")
			l.agreesWithBank()
			equal(t, s.alarms(), screening.Waiting)
		})
	}
}

func (l shop) hasTheSample() {
	ctx := l.t.Context()
	list := func(path string) (count int) {
		for _, err := range client.List[struct{}](ctx, l.Client, path, nil) {
			equal(l.t, err, nil)
			count++
		}
		return count
	}
	equal(l.t, list("/accounts?prefix=customers:")+list("/accounts?prefix=sellers:"), 202)
	equal(l.t, list("/bank/lines?status=waiting"), 10)
	equal(l.t, list("/cases?status=open"), 1)
	equal(l.t, list("/periods"), 2)
	equal(l.t, list("/holds?status=held"), 10)
	equal(l.t, list("/payouts?status=returned"), 1)
	equal(l.t, list("/payouts?status=settled"), list("/payouts")-1)
	transactions, refunds := 0, 0
	for transaction, err := range l.Transactions(ctx, url.Values{"limit": {"1000"}}) {
		transactions++
		if must(transaction, err).Reverses != "" {
			refunds++
		}
	}
	l.t.Logf("%d transactions, %d refunds, %d holds, %d payouts, %d lines", transactions, refunds, list("/holds"), list("/payouts"), list("/bank/lines"))
	if transactions < 9_500 || transactions > 10_500 || refunds == 0 {
		l.t.Errorf("the sample has %d transactions and %d refunds", transactions, refunds)
	}
}

func (l shop) agreesWithBank() {
	item := must(l.Reconciliation(l.t.Context(), "")).Items[0]
	equal(l.t, *item.Difference, 0)
	equal(l.t, item.InTransit, 0)
	equal(l.t, *item.ShortfallNow, 0)
}

// alarms returns the kinds of the raised alarms, separated by blanks.
func (s *site) alarms() string {
	var kinds []string
	equal(s.t, s.Read(s.t.Context(), fsm.Linearizable, func(v *store.View) error {
		for _, alarm := range modules.Alarms(v) {
			kinds = append(kinds, alarm.Kind)
		}
		return nil
	}), nil)
	return strings.Join(kinds, " ")
}

func TestAnInterruptedLoadDoesNotPassForTheSample(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	// Each log entry reads the clock, so the load is interrupted long before its end.
	var readings, limit atomic.Int64
	limit.Store(math.MaxInt64)
	s, load := startSample(t, func() time.Time {
		if readings.Add(1) > limit.Load() {
			interrupt()
		}
		return clocktest.Now()
	}, io.Discard)
	limit.Store(readings.Load() + 1000)
	if load(ctx, s.Node) == nil || sample.CheckComplete(s.config.DataDir) == nil {
		t.Error("the directory counts as complete")
	}
}
