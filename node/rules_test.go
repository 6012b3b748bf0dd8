package node

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

var (
	twoMinutes = timeline{minutes: 1, steps: 2}
	halfAnHour = timeline{minutes: 1, steps: 30}
	twoHours   = timeline{minutes: 5, steps: 24}
	twoDays    = timeline{minutes: 720, steps: 4}
)

// healthyCluster returns the few series of the nodes a, b and c, of which a leads, that incidents start from.
func healthyCluster(l timeline) seriesSet {
	healthy := seriesSet{}
	for _, instance := range []string{"a", "b", "c"} {
		healthy[instance+" up"] = l.steady(1)
		healthy[instance+" coffer_raft_state"] = l.steady(0)
	}
	maps.Copy(healthy, seriesSet{
		"a coffer_raft_state":                            l.steady(2),
		`a coffer_raft_voter_reachable{peer="b"}`:        l.steady(1),
		`a coffer_raft_voter_reachable{peer="c"}`:        l.steady(1),
		"a coffer_raft_oldest_log_age_seconds":           l.steady(600),
		"b coffer_disk_free_bytes":                       l.steady(100 << 30),
		"b coffer_backup_last_success_timestamp_seconds": l.steady(float64(60 * l.minutes * l.steps)),
	})
	return healthy
}

// asNodeB returns the series of a real scrape whose names begin with a prefix, as those of the node b.
// It leaves out those that depend on the machine, or on how far the node's start had come.
func (s scraped) asNodeB(l timeline, prefix string) seriesSet {
	series := seriesSet{}
	for name, value := range s {
		if strings.HasPrefix(name, prefix) {
			series["b "+name] = l.steady(value)
		}
	}
	for _, name := range strings.Fields("raft_state disk_free_bytes backup_last_success_timestamp_seconds checkpoint_can_sign") {
		delete(series, "b coffer_"+name)
	}
	return series
}

// goneStale changes every series of some nodes so that it ends after five steps, as it does when a scrape fails. Up gets the given values.
func goneStale(healthy seriesSet, up string, instances ...string) seriesSet {
	changes := seriesSet{}
	for key, values := range healthy {
		instance, _, _ := strings.Cut(key, " ")
		if slices.Contains(instances, instance) {
			value, _, _ := strings.Cut(values, "+")
			changes[key] = value + "+0x5 stale"
		}
	}
	for _, instance := range instances {
		changes[instance+" up"] = up
	}
	return changes
}

func outages(healthy seriesSet) []incident {
	const down, vanished = "1+0x5 0+0x24", "1+0x5 stale"
	deadVoter := goneStale(healthy, down, "c")
	deadVoter[`a coffer_raft_voter_reachable{peer="c"}`] = down
	unscrapedVoter := goneStale(healthy, vanished, "c")
	unscrapedVoter[`a coffer_raft_voter_reachable{peer="c"}`] = down
	return []incident{
		{"all_down", goneStale(healthy, down, "a", "b", "c"), "CofferAllDown"},
		{"targets_vanish", goneStale(healthy, vanished, "a", "b", "c"), "CofferAllDown"},
		{"majority_down", goneStale(healthy, down, "a", "b"), "CofferNodeDown CofferNoLeader"},
		{"dead_voter", deadVoter, "CofferNodeDown CofferVoterDown"},
		{"dead_voter_that_is_no_target", unscrapedVoter, "CofferVoterDown"},
		{"voter_cut_off", seriesSet{`a coffer_raft_voter_reachable{peer="c"}`: down}, "CofferVoterDown"},
		{"voter_restarts", seriesSet{`a coffer_raft_voter_reachable{peer="c"}`: "1+0x29 0", "c up": "1+0x29 0"}, ""},
		{"voter_behind", seriesSet{`a coffer_raft_peer_lag_entries{peer="c"}`: "0+500x30"}, "CofferNodeBehind"},
		{"elections", seriesSet{"b coffer_raft_leader_changes_total": "1+1x30"}, "CofferLeaderChanges"},
		{"disk_low", seriesSet{"b coffer_disk_free_bytes": "900000000+0x30"}, "CofferDiskLow"},
		{"disk_near_a_large_reserve", seriesSet{"b coffer_disk_reserve_bytes": "20000000000+0x30"}, "CofferDiskLow"},
		{"disk_full", seriesSet{"b coffer_disk_free_bytes": "200000000+0x30", `a coffer_alarm{type="no_space"}`: "0+0x29 1"}, "CofferDiskLow CofferNoSpace"},
	}
}

// faults are the incidents of the other rules. A counter with labels does not exist before its first event.
var faults = []incident{
	{"task_fails", seriesSet{`a coffer_task_failures_total{task="mail"}`: "_x2 6 7 8 8 9+0x4 10+0x4 11+0x4 12+0x4 13+0x4"}, "CofferTaskFailing"},
	{"task_fails_once", seriesSet{`a coffer_task_failures_total{task="mail"}`: "_x10 1+0x20"}, ""},
	{"short_log", seriesSet{"b coffer_raft_restore_seconds": "400+0x30"}, "CofferLogTooShort"},
	{"digests_differ", seriesSet{`b coffer_digest_checks_total{result="different"}`: "_x30 1"}, "CofferDiverged"},
	{"backup_fails", seriesSet{"b coffer_backup_failing": "0+0x29 1"}, "CofferBackupFailing"},
	{"store_is_slow", seriesSet{"a coffer_offsite_lag_seconds": "0+0x9 4+0x20"}, "CofferOffsiteBehind"},
	{"store_stumbles", seriesSet{"a coffer_offsite_lag_seconds": "0+0x29 4"}, ""},
	{"books_differ", seriesSet{"b coffer_conservation_error": "_x30 100"}, "CofferConservationError"},
	{"chain_broken", seriesSet{"a coffer_chain_broken": "0+0x29 1"}, "CofferChainBroken"},
	{"drift", seriesSet{"a coffer_reconciliation_faults": "0+0x29 1"}, "CofferReconciliationFails"},
	{"webhooks_refused", seriesSet{`a coffer_webhooks_refused{tenant="aevion"}`: "0+0x29 1"}, "CofferWebhooksRefused"},
	{"webhooks_refused_long_ago", seriesSet{`a coffer_webhooks_refused{tenant="aevion"}`: "0 7+0x29"}, ""},
	{"no_key", seriesSet{"c coffer_checkpoint_can_sign": "0+0x30"}, "CofferHistoryUnsigned"},
	{"witness_behind", seriesSet{`a coffer_witness_lag_seconds{witness="w",via="http"}`: "3000+60x30"}, "CofferWitnessBehind"},
	{"stripe_refuses", seriesSet{`b coffer_stripe_refused{use="refunds"}`: "0+0x29 1"}, "CofferStripeRefused"},
	{"certificate_ends", seriesSet{`b coffer_cert_expiry_seconds{role="api"}`: "605000-60x30"}, "CofferCertificateEnds"},
	{"chain_unreadable", seriesSet{`a coffer_alarm{type="chain_unreadable"}`: "_x20 1+0x10"}, "CofferChainUnreadable"},
	{"hot_wallet", seriesSet{`a coffer_hotwallet_problems{code="KEYS_MISSING"}`: "_x20 1+0x10"}, "CofferHotWalletStopped"},
}

// refusedMail counts the attempts of one mail over twoHours. They come ever more seldom, and the last was 55 minutes ago.
const refusedMail = "_ 4 5 5 6+0x2 7+0x5 8+0x11"

const mailRefusals = `a coffer_mail_refusals_total{kind="refused",code="554"}`

var faultsOfHours = []incident{
	{"mail_waits", seriesSet{mailRefusals: refusedMail, "a coffer_mails_waiting": "1+0x24"}, "CofferMailRefused"},
	{"mail_was_sent", seriesSet{mailRefusals: refusedMail, "a coffer_mails_waiting": "1+0x22 0 0"}, ""},
	{"disk_fills", seriesSet{"b coffer_disk_free_bytes": "100000000000-500000000x24"}, "CofferDiskFilling"},
	{"disk_lasts", seriesSet{"b coffer_disk_free_bytes": "100000000000-50000000x24"}, ""},
}

var faultsOfDays = []incident{
	{"healthy", nil, ""},
	{"never_backed_up", seriesSet{"b coffer_backup_last_success_timestamp_seconds": "0+0x4"}, "CofferBackupOld"},
	{"store_unproven", seriesSet{"a coffer_offsite_proven_timestamp_seconds": "60+0x4"}, "CofferOffsiteUnproven"},
	{"stripe_unread", seriesSet{"a coffer_stripe_reconciled_timestamp_seconds": "60+0x4"}, "CofferStripeUnreconciled"},
}

// alarmIncidents raises each kind of alarm in a cluster of its own.
func alarmIncidents(kinds []string, rules []alert) (incidents []incident) {
	for _, kind := range kinds {
		var names []string
		for _, rule := range rules {
			if rule.watches(kind) {
				names = append(names, rule.name)
			}
		}
		raised := seriesSet{`a coffer_alarm{type="` + kind + `"}`: "0+0x5 1+0x24"}
		incidents = append(incidents, incident{"alarm_" + kind, raised, strings.Join(names, " ")})
	}
	return incidents
}

func TestEveryRuleFiresForItsIncidentAndNoOther(t *testing.T) {
	t.Parallel()
	sample, rules := scrapeOfANewNode(t), readAlerts(t)
	fired := map[string]bool{}
	run := func(l timeline, healthy seriesSet, incidents ...incident) {
		l.run(t, healthy, incidents...)
		for _, in := range incidents {
			for _, name := range strings.Fields(in.fires) {
				fired[name] = true
			}
		}
	}
	slowLog := sample.asNodeB(halfAnHour, "coffer_log_store_seconds_bucket")
	slowLog[`b coffer_log_store_seconds_bucket{call="store",le="+Inf"}`] = "100000+10x30"
	scrapes := []incident{{"healthy", sample.asNodeB(halfAnHour, "coffer_"), ""}, {"slow_log", slowLog, "CofferLogStoreSlow"}}
	healthy := healthyCluster(halfAnHour)
	run(halfAnHour, healthy, slices.Concat(scrapes, outages(healthy), faults, alarmIncidents(sample.alarmKinds(), rules))...)
	run(twoHours, healthyCluster(twoHours), faultsOfHours...)
	run(twoDays, healthyCluster(twoDays), faultsOfDays...)
	// The nodes were never up. Then Prometheus has no such job, but a target of another one that is down.
	run(twoMinutes, nil, incident{"coffer", seriesSet{"a up": "0 0 0"}, "CofferAllDown"})
	run(twoMinutes, nil, incident{"coffer", nil, "CofferNotScraped"}, incident{"printer", seriesSet{"a up": "0 0 0"}, ""})
	for _, rule := range rules {
		if !fired[rule.name] {
			t.Errorf("no incident shows that %s can fire", rule.name)
		}
	}
}

func TestPrometheusTakesTheManualsConfiguration(t *testing.T) {
	t.Parallel()
	_, rest, _ := strings.Cut(manualPage(t, "operate/monitoring.md"), "```yaml\n")
	recipe, _, _ := strings.Cut(rest, "```")
	if !strings.Contains(recipe, "job_name: coffer\n") || !strings.Contains(recipe, "- alerts.yml\n") {
		t.Fatalf("the recipe lacks the rules, or the job that they know:\n%s", recipe)
	}
	promtool(t, recipe, "check", "config")
	withoutTLS := strings.NewReplacer("scheme:", "# scheme:", "tls_config:", "# tls_config:").Replace(recipe)
	promtool(t, withoutTLS, "check", "config")
}
