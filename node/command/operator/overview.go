package operator

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/dustin/go-humanize"
	"github.com/dustin/go-humanize/english"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/http/admin"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/node/command/help"
	"coffer/node/datadir"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/node/findings"
	"coffer/node/history"
	"coffer/store/visible"
)

// Overview returns one look at the cluster. If no node answers in a directory that is still joining, the error says so.
func (o *Operator) Overview(ctx context.Context, dataDir string) (all admin.Overview, err error) {
	err = o.Call(ctx, http.MethodGet, "/admin/v1/overview", nil, &all)
	d := datadir.DataDir{Path: dataDir}
	if errors.Is(err, exit.ErrUnreachable) && d.Has(datadir.AttemptFile) {
		return all, fmt.Errorf("%w: %s has not joined its cluster yet. For the reason, see the log of coffer serve", exit.ErrUnreachable, dataDir)
	}
	return all, err
}

// These keep the overview to one screen.
const (
	maxAlarmKinds    = 4
	maxAlarmsOfAKind = 3
	maxListed        = 4
	maxFindings      = 8
)

// PrintAsAPI prints an answer as the admin API has encoded it, so an empty list is a list.
func PrintAsAPI(out io.Writer, answer any) error {
	text, err := binding.AppendJSON(nil, answer)
	if err != nil {
		return err
	}
	return display.PrintJSON(out, json.RawMessage(text))
}

// PrintOverview prints an overview for people.
func PrintOverview(out io.Writer, o *admin.Overview, advice help.Completer) error {
	s := screen{width: cmp.Or(display.Width(out), 100), now: o.Time.Store().Std(), advice: advice}
	headline := fmt.Sprintf("%s Cluster name %s, program version %s, asked at node %s. It runs release %s.", verdict(o), o.Node.LedgerID, o.Node.Version, o.Node.NodeID, o.Node.Release)
	s.text.WriteString(display.Wrap(headline, s.width, 0, 2))
	if o.IsOfRemovedNode() { // All else that it knows is old, and its silent peers would look lost.
		s.findings(o.Findings)
		_, err := visible.WriteLines(out, s.text.String())
		return err
	}
	s.text.WriteString("\n")
	err := printMembers(&s.text, o)
	if err != nil {
		return err
	}
	s.alarms(o.Alarms)
	s.findings(o.Findings)
	s.text.WriteString("\n")
	s.facts(o)
	if len(o.Todo) > 0 {
		s.text.WriteString("\nTo do before production (with the page in docs/):\n")
	}
	for _, todo := range o.Todo {
		s.say(2, "%s (%s)", todo.Text, strings.TrimPrefix(todo.Manual, "docs/"))
	}
	_, err = visible.WriteLines(out, s.text.String())
	return err
}

func verdict(o *admin.Overview) string {
	awaitsUpgrade := len(o.Findings) > 0 && o.Findings[0].Name == findings.Upgrade
	switch {
	case o.Salvaged:
		return "This is a salvaged copy of a damaged state, so rows may be missing or old."
	case o.IsOfRemovedNode():
		return "This node was removed, and the cluster goes on without it."
	case slices.ContainsFunc(o.Node.Reasons, saysForked):
		return "Nodes were rolled back, and this node has writes that the leader lacks. See docs/operate/disaster-recovery.md#virtual-machines-were-rolled-back."
	case o.Well:
		return "All is well."
	case awaitsUpgrade && o.Node.MachineVersion < fsm.OldestServed:
		return "This node serves nothing until the upgrade is finalized."
	case o.Serves() && awaitsUpgrade && len(o.Findings) == 1:
		return "The cluster serves, but some safety checks are off until the upgrade is finalized."
	case o.Serves():
		return "The cluster serves, but has " + english.Plural(len(o.Findings), "problem", "") + "."
	case o.Node.Leader == "" && slices.ContainsFunc(o.Members, func(m admin.Member) bool { return m.State == "Leader" }):
		return "The cluster has a leader, but this node does not hear from it."
	case o.Node.Leader == "":
		return "No node leads, so nothing can be written."
	case len(o.Alarms) > 0:
		return english.Plural(len(o.Alarms), "alarm is", "alarms are") + " raised."
	case len(o.Node.Reasons) > 0 || len(o.Members) == 0:
		return "This node is not ready, so it cannot tell."
	}
	return "A voter is missing."
}

func saysForked(reason string) bool { return strings.Contains(reason, history.ErrForked.Error()) }

func printMembers(out io.Writer, o *admin.Overview) error {
	var newest uint64
	for _, m := range o.Members {
		newest = max(newest, m.LastIndex)
	}
	table := visible.NewTable(out)
	table.Row("NODE", "ADDRESS", "ROLE", "LAG", "DISK FREE", "VERSION")
	for _, m := range o.Members {
		if m.Reachable {
			table.Printf("%s\t%s\t%s\t%d\t%.1f GiB\t%s\n", m.ID, m.Address, roleOf(m, o.Node.Leader), newest-min(newest, m.Applied), float64(m.DiskFree)/(1<<30), m.Version)
		} else {
			table.Printf("%s\t%s\t%s\tdoes not answer\t\t\n", m.ID, m.Address, roleOf(m, o.Node.Leader))
		}
	}
	err := table.Flush()
	if err != nil {
		return err
	}
	_, err = visible.WriteLines(out, voterWarning(o.Members))
	return err
}

func roleOf(m admin.Member, leader string) string {
	switch {
	case m.ID == leader:
		return "leader"
	case m.Voter:
		return "voter"
	}
	return "non-voter"
}

// screen is the text of an overview.
type screen struct {
	text   strings.Builder
	width  int
	now    time.Time
	advice help.Completer
}

func (s *screen) say(indent int, format string, values ...any) {
	s.text.WriteString(display.WrapAdvice(s.advice.Complete(fmt.Sprintf(format, values...)), s.width, indent, indent+2))
}

// alarms shows each kind, and then what to do about it.
func (s *screen) alarms(all []admin.Alarm) {
	var kinds []string
	for _, a := range all {
		if !slices.Contains(kinds, a.Kind) {
			kinds = append(kinds, a.Kind)
		}
	}
	hidden := len(all)
	for _, kind := range kinds[:min(len(kinds), maxAlarmKinds)] {
		raised := slices.DeleteFunc(slices.Clone(all), func(a admin.Alarm) bool { return a.Kind != kind })
		s.text.WriteString("\n")
		for _, a := range raised[:min(len(raised), maxAlarmsOfAKind)] {
			s.say(0, "ALARM %s %s: %s", a.Kind, settings.NeutralName(a.Node), cmp.Or(a.Reason, "no reason given"))
			hidden--
		}
		// A remedy may name what its alarm is about, so alarms of one kind can have several.
		shown := slices.CompactFunc(raised[:min(len(raised), maxAlarmsOfAKind)], func(a, b admin.Alarm) bool { return a.Remedy == b.Remedy })
		for _, a := range shown {
			s.say(2, "%s (%s)", a.Remedy, a.Manual)
		}
	}
	if hidden > 0 {
		s.say(0, "%d more alarms are not shown: see coffer alarm list.", hidden)
	}
}

// findings shows each text once, with all nodes that it is about.
func (s *screen) findings(all []admin.Finding) {
	var texts []string
	nodes := map[string][]string{}
	for _, f := range all {
		if nodes[f.Text] == nil {
			texts = append(texts, f.Text)
		}
		nodes[f.Text] = append(nodes[f.Text], cmp.Or(f.Node, "cluster"))
	}
	if len(texts) > 0 {
		s.text.WriteString("\n")
	}
	for _, text := range texts[:min(len(texts), maxFindings)] {
		s.say(0, "PROBLEM %s: %s", strings.Join(nodes[text], ", "), text)
	}
	if len(texts) > maxFindings {
		s.say(0, "%d more problems are not shown: see coffer status --json.", len(texts)-maxFindings)
	}
}

func (s *screen) facts(o *admin.Overview) {
	var waiting, links, lists []string
	for _, q := range o.Waiting {
		waiting = append(waiting, fmt.Sprintf("%s: %s (%s)", q.Kind, counted(q.Count), q.Where))
	}
	for _, l := range o.Links {
		links = append(links, l.Tenant+" is "+l.State)
	}
	for _, l := range o.Lists {
		lists = append(lists, l.Name+" imported "+s.age(l.Imported))
	}
	s.fact("Waiting", cmp.Or(strings.Join(waiting, "; "), "nothing"))
	s.fact("Backup", s.backup(o))
	s.fact("Offsite", offsiteLag(o.Offsite))
	if o.Scrubs != nil {
		s.fact("Disk check", "state.db "+s.scrubbed(o.Scrubs.State)+"; raft.db "+s.scrubbed(o.Scrubs.Log))
	}
	s.fact("Bank link", some(links))
	s.fact("Sanctions", some(lists))
	if o.Expiring != nil {
		name := path.Join(cmp.Or(o.Expiring.Tenant, o.Node.NodeID), o.Expiring.Name)
		s.fact("Expires", name+" on "+o.Expiring.At.Store().Std().UTC().Format(time.DateOnly)+", "+s.age(o.Expiring.At))
	}
	if o.Node.MachineVersion < o.Node.NewestMachineVersion {
		s.fact("Upgrade", "not finalized, so new features are off: when every node runs this release, run coffer cluster finalize-upgrade")
	}
	if o.Node.Rehearsal {
		s.fact("Rehearsal", "this node is a test restore: it contacts no outside service, and never becomes a live node")
	}
	if len(o.Node.Reasons) > 0 {
		s.fact("Not ready", some(o.Node.Reasons))
	}
}

func (s *screen) fact(label, text string) {
	const column = 11
	wrapped := display.WrapAdvice(s.advice.Complete(text), s.width, column, column)
	s.text.WriteString(label + wrapped[len(label):])
}

func (s *screen) age(t api.Time) string {
	return humanize.RelTime(t.Store().Std(), s.now, "ago", "from now")
}

func (s *screen) scrubbed(at api.Time) string {
	if at.IsZero() {
		return "not verified since the start"
	}
	return "verified at " + at.Store().Std().UTC().Format("2006-01-02 15:04 UTC")
}

func (s *screen) backup(o *admin.Overview) string {
	var parts []string
	describe := func(proven api.Time, where string) {
		if proven.IsZero() {
			parts = append(parts, "none restore-tested yet in "+where)
		} else {
			parts = append(parts, "last restore-tested at "+proven.Store().Std().UTC().Format("2006-01-02 15:04 UTC")+" in "+where)
		}
	}
	if o.Offsite != nil && o.Offsite.Problem == "" {
		describe(o.Offsite.Proven, "the offsite store")
	}
	if o.Offsite != nil && o.Offsite.Problem != "" {
		parts = append(parts, "unknown for the offsite store")
	}
	if o.Backups != nil {
		describe(o.Backups.Proven, o.Backups.Dir)
	}
	return cmp.Or(strings.Join(parts, "; "), "none is scheduled")
}

func offsiteLag(o *admin.Offsite) string {
	switch {
	case o == nil:
		return "no offsite store is configured"
	case o.Problem != "":
		return o.Location + " has an unknown lag: " + o.Problem
	}
	return fmt.Sprintf("%s is %.1f s behind", o.Location, o.LagSeconds)
}

func counted(count int) string {
	if count >= admin.MaxCounted {
		return fmt.Sprint(count, " or more")
	}
	return fmt.Sprint(count)
}

// some joins the first few items, and says how many others there are.
func some(items []string) string {
	text := strings.Join(items[:min(len(items), maxListed)], "; ")
	if len(items) > maxListed {
		text += fmt.Sprintf("; and %d more", len(items)-maxListed)
	}
	return cmp.Or(text, "none")
}
