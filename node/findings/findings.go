// Package findings decides what keeps coffer status from saying "All is well", beside the alarms.
// Each node examines itself when it is asked, and the node that an operator has asked compares the reports.
// Nothing of it is stored or logged, so it works without a leader and ends with its cause.
package findings

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"coffer/http/admin"
)

// The names of findings. Scripts rely on them, and the help of coffer status lists them.
const (
	Removed      = admin.RemovedFinding
	Restart      = "restart"
	Changed      = "changed"
	Voters       = "voters"
	Silent       = "silent"
	Disagreement = "disagreement"
	Clients      = "clients"
	Backups      = "backups"
	Offsite      = "offsite"
	Credentials  = "credentials"
	FormerNode   = "former-node"
	Unknown      = "unknown"
	Variable     = "variable"
	Upgrade      = admin.UpgradeFinding
)

// Report is what a node has found out about itself. It holds no secret.
type Report struct {
	Findings []admin.Finding
	Todo     []admin.Todo
	Shared   Shared
	Silent   []string // the members that do not answer it
}

// maxText is the longest cause in a finding, in bytes.
const maxText = 1000

// Add notes a finding if there is a cause. The format has one verb, for that cause.
func (r *Report) Add(name, format string, cause error) {
	if cause == nil {
		return
	}
	text := strings.NewReplacer("configuration:\n", "", "refused: ", "", "\n", "; ").Replace(cause.Error())
	text = strings.ToValidUTF8(text[:min(len(text), maxText)], "")
	r.Say(name, fmt.Sprintf(format, text))
}

// Say notes a finding.
func (r *Report) Say(name, text string) {
	r.Findings = append(r.Findings, admin.Finding{Name: name, Text: text})
}

// Answer is a member with its report. The report is empty if the member is silent.
type Answer struct {
	admin.Member
	Report
}

// Of returns the findings of all members, and those that only show when they are compared.
func Of(answers []Answer) (all []admin.Finding) {
	voters := 0
	for _, a := range answers {
		if a.Voter {
			voters++
		}
		if !a.Reachable {
			a.Say(Silent, "The node does not respond. Start it, or replace it with: coffer cluster add NEW=HOST:PORT --replaces "+a.ID+" --recovery DIR. If its replacement has already joined, run: coffer cluster remove "+a.ID)
		}
		for _, other := range answers {
			if other.Reachable && slices.Contains(a.Silent, other.ID) {
				a.Say(Silent, "The node gets no response from node "+other.ID+", which is running. Check the network between the two nodes, and their certificates.")
			}
		}
		for _, f := range a.Findings {
			f.Node = a.ID
			all = append(all, f)
		}
	}
	if len(answers) > 1 && voters < 3 {
		text := "The cluster has " + english.Plural(voters, "voting node", "") + ", so one failure can stop all writes. Add or promote nodes until there are three voting nodes."
		all = append(all, admin.Finding{Name: Voters, Text: text})
	}
	return append(all, disagreements(answers)...)
}

func disagreements(answers []Answer) (all []admin.Finding) {
	names := Shared{}
	for _, a := range answers {
		maps.Copy(names, a.Shared)
	}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		sides := sidesOn(name, answers)
		if len(sides) > 1 {
			text := fmt.Sprintf("The nodes differ in %s: %s. Configure all nodes alike, and restart those that you change.", ShownName(name), strings.Join(sides, " versus "))
			all = append(all, admin.Finding{Name: Disagreement, Text: text})
		}
	}
	return all
}

// sidesOn names the groups of nodes that agree on a value. A node that does not report it is in none.
func sidesOn(name string, answers []Answer) (sides []string) {
	holders := map[string][]string{}
	for _, a := range answers {
		value, isReported := a.Shared[name]
		if isReported {
			holders[value] = append(holders[value], a.ID)
		}
	}
	for _, ids := range holders {
		sides = append(sides, english.WordSeries(ids, "and"))
	}
	slices.Sort(sides)
	return sides
}
