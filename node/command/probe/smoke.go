// Package probe tries servers from outside, through nothing but their public API: the
// critical path of each module once, or their health again and again.
package probe

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	coffer "coffer/http"
	"coffer/http/api"
	"coffer/node/exit"
	"coffer/store/visible"
)

// Smoke walks the critical paths of modules. The help of its command says what they leave
// behind, so keep both alike.
type Smoke struct {
	Base     string              // of the server, without a slash at its end
	Modules  []string            // all without any
	Accounts map[string]*Account // of the operator's, by whom they are for
	Out      io.Writer           // gets a line for each step as it ends
}

// Report is what a smoke test has found.
type Report struct {
	Base    string    `json:"base"`
	Sandbox bool      `json:"sandbox"`
	OK      bool      `json:"ok"`
	Modules []*Module `json:"modules"`
}

// Module is how one module has done.
type Module struct {
	Name  string `json:"module"`
	State State  `json:"state"`
	Note  string `json:"note,omitempty"` // why it was not walked to its end
	Steps []Step `json:"steps"`

	isNamed bool // The operator has asked for it, so the server must have it.
}

// module returns the module of a name, which it adds if the report has none.
func (r *Report) module(name string) *Module {
	at := slices.IndexFunc(r.Modules, func(m *Module) bool { return m.Name == name })
	if at < 0 {
		at = len(r.Modules)
		r.Modules = append(r.Modules, &Module{Name: name, State: Passed, Steps: []Step{}})
	}
	return r.Modules[at]
}

// Failures names the modules that have failed, or that were asked for and are absent.
func (r *Report) Failures() (names []string) {
	for _, m := range r.Modules {
		if m.State == Failed || m.State == Absent && m.isNamed {
			names = append(names, m.Name)
		}
	}
	return names
}

// State is how a walk has ended.
type State string

// The ends of a walk.
const (
	Passed State = "ok"
	Partly State = "partly" // the rest needs an account that nobody has named
	Failed State = "failed"
	Absent State = "absent" // the server does not have the module
)

// Step is one call. What follows the time is known of one that failed, and has no secrets.
type Step struct {
	Say          string  `json:"step"`
	Milliseconds float64 `json:"ms"`
	Skipped      string  `json:"skipped,omitempty"` // why the call was not made, or does not count
	Fault        string  `json:"fault,omitempty"`
	Request      string  `json:"request,omitempty"`
	Answer       string  `json:"answer,omitempty"`
}

// Run walks the modules one after the other, each up to its first step that fails. The
// error says why it could not go on at all.
func (s *Smoke) Run(ctx context.Context) (*Report, error) {
	report := &Report{Base: s.Base, OK: true, Modules: []*Module{}}
	if err := known(s.Modules); err != nil {
		return report, err
	}
	for i := range coffer.Trials {
		t := &trial{Trial: &coffer.Trials[i], smoke: s, report: report, kept: values{"RUN": {text: strings.ToLower(rand.Text()[:12])}}}
		err := t.run(ctx)
		t.leave(context.WithoutCancel(ctx))
		if err != nil {
			return report, err
		}
	}
	report.OK = len(report.Failures()) == 0
	if !slices.ContainsFunc(report.Modules, func(m *Module) bool { return m.State != Absent }) {
		return report, fmt.Errorf("%s responds, but serves none of these APIs: check --base and the server's --surfaces", s.Base)
	}
	return report, nil
}

// walks are all that this program knows.
func walks() (all []api.Walk) {
	for _, t := range coffer.Trials {
		all = append(all, t.Walks...)
	}
	return all
}

// isAmong reports whether the names choose a walk, by its module or by its API.
func isAmong(names []string, t *api.Trial, w *api.Walk) bool {
	return slices.Contains(names, w.Module) || slices.Contains(names, t.Surface)
}

// known refuses modules of which no walk is known.
func known(modules []string) error {
	var names []string
	for _, w := range walks() {
		names = append(names, w.Module)
	}
	for _, name := range modules {
		isSurface := slices.ContainsFunc(coffer.Trials, func(t api.Trial) bool { return t.Surface == name })
		if !slices.Contains(names, name) && !isSurface {
			return exit.Usage{Err: fmt.Errorf("there is no API %s: choose from %s", name, strings.Join(names, ", "))}
		}
	}
	return nil
}

// note adds a step to a module and prints it.
func (s *Smoke) note(m *Module, step Step) {
	m.Steps = append(m.Steps, step)
	line := visible.Sprintf("%-16s %8.1f ms  %s", m.Name, step.Milliseconds, step.Say)
	if step.Fault != "" {
		m.State = Failed
		line += visible.Sprintf(": FAILED, %s\n  %s\n  %s", step.Fault, step.Request, strings.TrimSpace(step.Answer))
	}
	s.say(line)
}

// end closes a module that was not walked to its end.
func (s *Smoke) end(m *Module, state State, why string) {
	m.State, m.Note = state, why
	s.say(visible.Sprintf("%-16s %11s  %s", m.Name, "-", why))
}

func (s *Smoke) say(line string) { _, _ = visible.WriteLines(s.Out, line+"\n") }

// errStopped ends a test that was interrupted.
var errStopped = errors.New("interrupted")
