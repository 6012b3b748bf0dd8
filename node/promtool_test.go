package node

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// promtool runs Prometheus's tool in a directory that holds alerts.yml and one more file, named input.yml.
func promtool(t *testing.T, input string, arguments ...string) {
	t.Helper()
	if _, err := exec.LookPath("promtool"); err != nil {
		t.Skip("promtool is not installed; Debian has it in the package prometheus or promtool")
	}
	command := exec.CommandContext(t.Context(), "promtool", append(arguments, "input.yml")...)
	command.Dir = t.TempDir()
	for name, text := range map[string]string{"alerts.yml": manualPage(t, "alerts.yml"), "input.yml": input} {
		if err := os.WriteFile(filepath.Join(command.Dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	output, err := command.CombinedOutput()
	if err != nil {
		t.Errorf("promtool: %v\n%s", err, output)
	}
}

// seriesSet holds series by "INSTANCE NAME{LABELS}". Their values are in promtool's notation, in which
// "1+2x3" is 1 3 5 7 and "_" is a missing sample. A series without values does not exist.
type seriesSet map[string]string

// incident is what happens to one cluster, and the rules that fire at its end. No other rule may.
type incident struct {
	job     string
	changes seriesSet
	fires   string // names of rules, separated by spaces
}

// timeline is the minutes between two samples, which is also how often rules are evaluated, and the number of those steps.
type timeline struct{ minutes, steps int }

// steady returns the values of a series that never changes.
func (l timeline) steady(value float64) string { return fmt.Sprintf("%f+0x%d", value, l.steps) }

// run lets promtool evaluate alerts.yml. Each incident is a job of its own in one Prometheus, and has
// the series of a healthy cluster except for its changes.
func (l timeline) run(t *testing.T, healthy seriesSet, incidents ...incident) {
	t.Helper()
	type object = map[string]any
	var series, checks []object
	for _, in := range incidents {
		all := seriesSet{}
		maps.Copy(all, healthy)
		maps.Copy(all, in.changes)
		for key, values := range all {
			if values != "" {
				series = append(series, object{"series": seriesName(in.job, key), "values": values})
			}
		}
		firing := []object{}
		for _, rule := range strings.Fields(in.fires) {
			firing = append(firing, object{"labels": fmt.Sprintf("{alertname=%q}", rule), "value": 1})
		}
		checks = append(checks, object{
			"expr":      fmt.Sprintf(`group by (alertname) (ALERTS{alertstate="firing", job=~"%s|"})`, in.job),
			"eval_time": fmt.Sprintf("%dm", l.minutes*l.steps), "exp_samples": firing,
		})
	}
	interval := fmt.Sprintf("%dm", l.minutes)
	input, err := json.Marshal(object{ // JSON is YAML too.
		"rule_files": []string{"alerts.yml"}, "evaluation_interval": interval,
		"tests": []object{{"interval": interval, "input_series": series, "promql_expr_test": checks}},
	})
	if err != nil {
		t.Fatal(err)
	}
	promtool(t, string(input), "test", "rules")
}

// seriesName adds the labels of a target to a key of a seriesSet.
func seriesName(job, key string) string {
	instance, metric, _ := strings.Cut(key, " ")
	name, labels, _ := strings.Cut(strings.TrimSuffix(metric, "}"), "{")
	return fmt.Sprintf("%s{job=%q,instance=%q,%s}", name, job, instance, labels)
}
