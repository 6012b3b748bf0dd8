package alarm_test

import (
	"context"
	"testing"
	"time"

	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/node/alarm"
	"coffer/node/alarm/alarmtest"
)

const day = 24 * time.Hour

var end = time.Date(2027, 6, 30, 0, 0, 0, 0, time.UTC)

// watched is one node of the voters a and b, with its credentials.
type watched struct {
	alarm.ExpiryWatcher
	t           *testing.T
	credentials []alarm.Credential
	leads       bool
	now         time.Time
	alerts      []string
}

func watch(t *testing.T, m *fsmtest.Machine, nodeID string, credentials ...alarm.Credential) *watched {
	w := &watched{t: t, credentials: credentials}
	w.Alarms = alarmtest.Raiser(m, nodeID, "a", "b")
	w.Sources = []alarm.Source{func(context.Context) []alarm.Credential { return w.credentials }}
	w.Leads = func() bool { return w.leads }
	w.Alert = func(text string, _ ...any) { w.alerts = append(w.alerts, text) }
	w.Clock = func() time.Time { return w.now }
	return w
}

// with takes a step when so much time is left, and returns all alarms.
func (w *watched) with(left time.Duration) []string {
	w.now = end.Add(-left)
	w.Step(w.t.Context())
	alarms := []string{}
	for _, a := range w.Alarms.Stored() {
		alarms = append(alarms, a.Node+": "+a.Reason)
	}
	return alarms
}

var certificate = alarm.Credential{Name: "certificate", What: "it", Expires: end}

func TestACredentialRaisesAnAlarmAheadUntilItIsReplaced(t *testing.T) {
	m := fsmtest.New(t, fsmtest.Options{Modules: modules.All()})
	w := watch(t, m, "a", certificate)
	m.Equal(w.with(30*day+time.Second), []string{})
	m.Equal(w.with(30*day), []string{"a/certificate: it expires at 2027-06-30T00:00:00Z"})
	m.Equal(w.with(0), []string{"a/certificate: it expired at 2027-06-30T00:00:00Z"})
	w.credentials[0].Expires = end.Add(365 * day)
	m.Equal(w.with(0), []string{})
	m.Equal(len(w.alerts), 0)
}

func TestAShortLivedCredentialThatIsRenewedInTimeRaisesNone(t *testing.T) {
	m := fsmtest.New(t, fsmtest.Options{Modules: modules.All()})
	w := watch(t, m, "a", certificate)
	w.credentials[0].Issued = end.Add(-6 * day)
	m.Equal(len(w.with(2*day)), 0)
	m.Equal(len(w.with(day)), 1)
}

func TestOnlyTheLeaderAnswersForTenantsAndFormerNodes(t *testing.T) {
	m := fsmtest.New(t, fsmtest.Options{Modules: modules.All()})
	bankKey := alarm.Credential{Name: "bank-key", Tenant: "shop", What: "it", Expires: end}
	former := watch(t, m, "c", certificate)
	former.Alarms.Votes = func(string) bool { return true }
	m.Equal(len(former.with(day)), 1)
	follower := watch(t, m, "b", certificate, bankKey)
	m.Equal(len(follower.with(day)), 2)
	leader := watch(t, m, "a", bankKey)
	leader.leads = true
	want := []string{"b/certificate: it expires at 2027-06-30T00:00:00Z", "shop/bank-key: it expires at 2027-06-30T00:00:00Z"}
	m.Equal(leader.with(day), want)
	m.Equal(follower.with(day), want)
}

func TestANodeThatCannotRaiseTheAlarmAlertsOnce(t *testing.T) {
	for name, c := range map[string]struct {
		nodeID  string
		version uint32
	}{"without a vote": {"c", 0}, "before the upgrade is finalized": {"a", 3}} {
		t.Run(name, func(t *testing.T) {
			m := fsmtest.New(t, fsmtest.Options{Modules: modules.All(), Version: c.version})
			w := watch(t, m, c.nodeID, certificate)
			m.Equal(len(w.with(2*day))+len(w.with(day)), 0)
			m.Equal(w.alerts, []string{c.nodeID + "/certificate: it expires at 2027-06-30T00:00:00Z"})
		})
	}
}
