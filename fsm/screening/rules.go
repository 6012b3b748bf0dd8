package screening

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Rule is one rule of monitoring. Package http/service/screening/monitor says what each needs and finds.
type Rule struct {
	Name     string        `cbor:"1,keyasint"`
	Currency string        `cbor:"2,keyasint,omitempty"`
	Amount   ledger.Amount `cbor:"3,keyasint,omitempty"`
	Count    int64         `cbor:"4,keyasint,omitempty"`
	Hours    int64         `cbor:"5,keyasint,omitempty"`
	Days     int64         `cbor:"6,keyasint,omitempty"`
}

// Rules is one version of all rules, and the input of SetRules.
type Rules struct {
	Rules   []Rule     `cbor:"1,keyasint,omitempty"`
	Version uint64     `cbor:"2,keyasint,omitempty"` // from 1
	From    uint64     `cbor:"3,keyasint,omitempty"` // they judge the entries above this height
	At      store.Time `cbor:"4,keyasint,omitempty"`
}

// Monitor is how far monitoring has come.
type Monitor struct {
	Version uint64 `cbor:"1,keyasint"`           // of the newest rules
	Height  uint64 `cbor:"2,keyasint,omitempty"` // of the last entry that was judged
}

var (
	ruleSets = store.NewTable("screening.rules", func(r *Rules) store.Uint64 { return store.Uint64(r.Version) }).Since(Since)
	monitors = store.NewTable("screening.monitor", func(*Monitor) store.ID { return "monitor" }).Since(Since).Popular()
)

// MonitorOf is zero until rules are set.
func MonitorOf(r store.Reader) Monitor {
	m, _ := monitors.Get(r, "monitor")
	return m
}

// RulesOf returns a version of the rules.
func RulesOf(r store.Reader, version uint64) (Rules, bool) {
	return ruleSets.Get(r, store.Uint64(version))
}

// NextToJudge returns the rules for the entries that monitoring reads next, and the last height to which they apply.
func NextToJudge(r store.Reader) (rules Rules, through uint64) {
	m := MonitorOf(r)
	through = ledger.Size(r)
	for version := m.Version; version > 0; version-- {
		rules, _ = RulesOf(r, version)
		if rules.From <= m.Height {
			break
		}
		through = rules.From
	}
	return rules, through
}

// SetRules replaces all rules, for the entries from now on. It takes two operators under dual control. The same rules make no version.
var SetRules = fsm.Command[Rules, Rules]{
	Name: "screening.set_rules/1", Since: Since, Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{
		RequestTitle: "Rules of monitoring",
		Act:          "replace the rules of monitoring by {rules:Rules}",
		Group:        "settings",
	},
}

func setRules(ctx *fsm.Context, in Rules) (Rules, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return Rules{}, fsm.ErrNotPermitted
	}
	m := MonitorOf(ctx)
	if before, _ := RulesOf(ctx, m.Version); slices.Equal(before.Rules, in.Rules) {
		return before, nil
	}
	if err := SetRules.Agreed(ctx, in); err != nil {
		return Rules{}, err
	}
	if m.Version == 0 {
		m.Height = ledger.Size(ctx)
	}
	m.Version++
	monitors.Put(ctx, m)
	set := Rules{Rules: in.Rules, Version: m.Version, From: ledger.Size(ctx), At: ctx.Now}
	ruleSets.Put(ctx, set)
	return set, nil
}

// Raised is one firing of a rule.
type Raised struct {
	Rule         Rule     `cbor:"1,keyasint"`
	Version      uint64   `cbor:"2,keyasint"` // of the rules
	Customer     Ref      `cbor:"3,keyasint"` // a user, a party, or a ledger's account without one
	Transactions []string `cbor:"4,keyasint"` // the one on which it has fired comes last
}

// Alerts is the input of RecordAlerts: all that the entries above one height and up to another have raised.
// If the next entry has too many alerts for one command, a part of those may follow.
type Alerts struct {
	From   uint64   `cbor:"1,keyasint,omitempty"`
	To     uint64   `cbor:"2,keyasint"`
	Raised []Raised `cbor:"3,keyasint,omitempty"`
}

// RecordAlerts adds each alert to its customer's open case of the kind Alert, or opens one. It stops nothing.
var RecordAlerts = fsm.Command[Alerts, fsm.Nothing]{
	Name: "screening.record_alerts/1", Since: Since, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrOutdated},
	Words: fsm.Words{Title: "Monitoring"},
}

func recordAlerts(ctx *fsm.Context, in Alerts) (fsm.Nothing, error) {
	m := MonitorOf(ctx)
	switch {
	case ctx.Actor.Kind != fsm.Node:
		return fsm.Nothing{}, fsm.ErrNotPermitted
	case m.Version == 0 || in.From != m.Height || in.To < in.From || in.To > ledger.Size(ctx):
		return fsm.Nothing{}, ErrOutdated
	}
	var customers []Ref
	alertsOf := map[store.ID][]Raised{}
	for _, raised := range in.Raised {
		id := raised.Customer.ID
		if alertsOf[id] == nil {
			customers = append(customers, raised.Customer)
		}
		alertsOf[id] = append(alertsOf[id], raised)
	}
	for _, customer := range customers {
		addAlerts(ctx, customer, alertsOf[customer.ID])
	}
	m.Height = in.To
	monitors.Put(ctx, m)
	return fsm.Nothing{}, nil
}

// addAlerts stores a case once, however many alerts it gets.
func addAlerts(ctx *fsm.Context, customer Ref, alerts []Raised) {
	c, open := openAlerts.Get(ctx, customer.ID)
	alerts = withoutKnownNotices(ctx, alerts, maxKept-len(c.Alerts))
	if len(alerts) == 0 {
		return
	}
	if !open {
		c = newCase(ctx, customer)
		c.Subject.Kind = Alert
	}
	kept := min(len(alerts), maxKept-len(c.Alerts))
	c.Alerts = slices.Concat(c.Alerts, alerts[:kept])
	c.Omitted += int64(len(alerts) - kept)
	c.revise(ctx)
}
