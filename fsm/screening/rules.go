package screening

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Rule is one rule of transaction monitoring. Package http/service/screening/monitor documents which fields each rule
// needs, and what it detects.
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
	From    uint64     `cbor:"3,keyasint,omitempty"` // the rules apply to the chain entries above this height
	At      store.Time `cbor:"4,keyasint,omitempty"`
}

// Monitor is the progress of transaction monitoring.
type Monitor struct {
	Version uint64 `cbor:"1,keyasint"`           // of the newest rules
	Height  uint64 `cbor:"2,keyasint,omitempty"` // of the last chain entry that was evaluated
}

var (
	ruleSets = store.NewTable("screening.rules", func(r *Rules) store.Uint64 { return store.Uint64(r.Version) }).Since(Since)
	monitors = store.NewTable("screening.monitor", func(*Monitor) store.ID { return "monitor" }).Since(Since).Popular()
)

// MonitorOf returns the progress of monitoring. It is zero until rules are set.
func MonitorOf(r store.Reader) Monitor {
	m, _ := monitors.Get(r, "monitor")
	return m
}

// RulesOf returns a version of the rules.
func RulesOf(r store.Reader, version uint64) (Rules, bool) {
	return ruleSets.Get(r, store.Uint64(version))
}

// NextToJudge returns the rules for the chain entries that monitoring evaluates next, and the last height to which they
// apply.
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

// SetRules replaces all monitoring rules. The new rules apply only to later chain entries. Under dual control the command
// needs two operators. Setting the current rules again creates no new version.
var SetRules = fsm.Command[Rules, Rules]{
	Name: "screening.set_rules/1", Since: Since, Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{
		RequestTitle: "Change of the transaction monitoring rules",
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

// Raised is an alert, which records that a rule has fired for a customer.
type Raised struct {
	Rule         Rule     `cbor:"1,keyasint"`
	Version      uint64   `cbor:"2,keyasint"` // of the rules
	Customer     Ref      `cbor:"3,keyasint"` // a user, a party, or a ledger's account that has no party
	Transactions []string `cbor:"4,keyasint"` // the transaction that made the rule fire comes last
}

// Alerts is the input of RecordAlerts. It has all alerts that the chain entries above From and up to To have raised. If the
// entry after To has too many alerts for one command, Raised may also contain some of those.
type Alerts struct {
	From   uint64   `cbor:"1,keyasint,omitempty"`
	To     uint64   `cbor:"2,keyasint"`
	Raised []Raised `cbor:"3,keyasint,omitempty"`
}

// RecordAlerts adds each alert to its customer's open case of the kind Alert, or opens such a case. Alerts stop no money.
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

// addAlerts adds alerts to a customer's open case, or opens one. It writes the case only once, however many alerts there
// are. Alerts beyond maxKept are only counted.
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
