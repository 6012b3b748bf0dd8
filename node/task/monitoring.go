package task

import (
	"context"
	"time"

	"coffer/fsm"
	"coffer/fsm/screening"
	"coffer/http/service/screening/monitor"
	"coffer/store"
)

// monitoringPace is how often monitoring records how far it has come, unless alerts are waiting behind others.
const monitoringPace = time.Second

// Monitoring judges new entries by the rules of monitoring, and records their alerts together with its height. So a
// successor misses no alert, and repeats only some of an entry with more than monitor.MaxAlerts.
// The record adds nothing to the chain, and so does not wake the task.
func Monitoring() Task {
	m := &monitoring{interval: Interval{Length: monitoringPace}}
	return Task{Name: "monitoring", Next: m.next, Pass: m.pass}
}

type monitoring struct {
	judge    *monitor.Judge // nil unless all that its steps have returned is recorded
	interval Interval
	behind   bool // the last pass has left entries that were there when it began
}

func (m *monitoring) next(r store.Reader, now store.Time) (store.Time, bool) {
	at := screening.MonitorOf(r)
	rules, through := screening.NextToJudge(r)
	hasNoRules := len(rules.Rules) == 0 && rules.Version == at.Version
	if hasNoRules {
		m.judge = nil
		return 0, false
	}
	if m.behind {
		return now, through > at.Height
	}
	due, _ := m.interval.Next(r, now)
	return due, through > at.Height
}

func (m *monitoring) pass(ctx context.Context, lead Lead) error {
	m.interval.Begin()
	judge := m.judge
	m.judge = nil
	var through uint64
	err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		var rules screening.Rules
		rules, through = screening.NextToJudge(v)
		height := screening.MonitorOf(v).Height
		if judge == nil || judge.Height() != height || judge.Version() != rules.Version {
			judge = monitor.NewJudge(rules, height)
		}
		return nil
	})
	if err != nil {
		return err
	}
	alerts, err := judgeSome(ctx, lead, judge, through)
	if err != nil {
		return err
	}
	err = submit(ctx, lead, screening.RecordAlerts, alerts)
	if screening.ErrOutdated.Is(err) { // A former leader's record has come first.
		return nil
	}
	if err != nil {
		return err
	}
	m.judge = judge
	m.behind = alerts.To < through
	return nil
}

// judgeSome takes steps, each on a view of its own, until it has enough for a record. It rests as long as it works.
func judgeSome(ctx context.Context, lead Lead, judge *monitor.Judge, through uint64) (screening.Alerts, error) {
	alerts := screening.Alerts{From: judge.Height(), To: judge.Height()}
	began := time.Now()
	for alerts.To < through && len(alerts.Raised) < monitor.Enough && time.Since(began) < monitoringPace {
		stepBegan := time.Now()
		err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
			alerts.Raised = judge.Step(v, through, alerts.Raised)
			return ctx.Err()
		})
		if err != nil {
			return screening.Alerts{}, err
		}
		alerts.To = judge.Height()
		pause(ctx, time.Since(stepBegan))
	}
	return alerts, nil
}
