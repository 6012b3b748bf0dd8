package probe

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"coffer/http/api"
	"coffer/node/exit"
)

// trial is one surface while it is tried.
type trial struct {
	*api.Trial
	smoke   *Smoke
	report  *Report
	kept    values
	entered []person
}

// person is somebody who has signed in.
type person struct {
	who        string
	registered bool // for this trial alone
	*Account
}

// fresh tells that people are registered, and not the operator's.
func (t *trial) fresh() bool {
	for who := range t.smoke.Accounts {
		if !slices.Contains(t.Staff, who) {
			return false
		}
	}
	return t.report.Sandbox
}

func (t *trial) run(ctx context.Context) error {
	for i := range t.Walks {
		w := &t.Walks[i]
		if len(t.smoke.Modules) > 0 && !slices.Contains(t.smoke.Modules, w.Module) {
			continue
		}
		m := &Module{Name: w.Module, State: Passed, Steps: []Step{}}
		t.report.Modules = append(t.report.Modules, m)
		if err := t.walk(ctx, w, m); err != nil {
			return err
		}
		if ctx.Err() != nil {
			return errStopped
		}
	}
	return nil
}

// walk makes the steps of a module up to the first that fails.
func (t *trial) walk(ctx context.Context, w *api.Walk, m *Module) error {
	health := api.Check{Step: api.Step{Say: "be healthy", Method: http.MethodGet, Path: w.Health}, Want: "status=ok"}
	a := t.ask(ctx, health.Step)
	switch {
	case a.err != nil && len(t.report.Modules) == 1 && ctx.Err() == nil:
		return fmt.Errorf("%w: %w", exit.ErrUnreachable, a.err)
	case a.status == http.StatusNotFound:
		t.smoke.end(m, Absent, "this server does not have the module")
		return nil
	}
	t.report.Sandbox = a.sandbox
	if !t.judge(m, health, a) {
		return nil
	}
	for _, c := range w.Checks {
		if c.Keep != "" && t.kept.has(c.Keep) || c.Fresh && !t.fresh() {
			continue
		}
		if c.As != "" && !t.kept.has(c.As) {
			if entered, err := t.enter(ctx, m, c.As); err != nil || !entered {
				return err
			}
		}
		if !t.judge(m, c, t.ask(ctx, c.Step)) {
			return nil
		}
	}
	return nil
}

// enter signs a person in. The error is that the operator has to name an account.
func (t *trial) enter(ctx context.Context, m *Module, who string) (bool, error) {
	name := strings.ToLower(who)
	p, step := person{who: who, Account: t.smoke.Accounts[who]}, t.Login
	switch {
	case p.Account != nil:
	case slices.Contains(t.Staff, who):
		t.smoke.end(m, Partly, "the rest needs an account for "+name+" in --accounts")
		return false, nil
	case !t.fresh():
		return false, exit.Usage{Err: fmt.Errorf("%s needs an account for %s: name it in --accounts. New ones are made on test installations only", m.Name, name)}
	default:
		p.registered, p.Account = true, &Account{"smoke-" + t.kept["RUN"].text + "-" + name + "@example.org", rand.Text()}
		step = t.Register
	}
	t.lend(&p)
	step.As, step.Keep = "", who
	if !t.judge(m, api.Check{Step: named(name, step)}, t.ask(ctx, step)) {
		return false, nil
	}
	t.entered = append(t.entered, p)
	return true, nil
}

// lend gives the next steps the address and the password of a person.
func (t *trial) lend(p *person) {
	t.kept["EMAIL"], t.kept["PASSWORD"] = value{text: p.Email}, value{text: p.Password, secret: true}
}

// leave closes what was opened for the trial, and signs everybody else out.
func (t *trial) leave(ctx context.Context) {
	if len(t.entered) == 0 {
		return
	}
	m := &Module{Name: "accounts", State: Passed, Steps: []Step{}}
	t.report.Modules = append(t.report.Modules, m)
	for i := range t.entered {
		p, step := &t.entered[i], t.Logout
		if p.registered {
			step = t.Close
		}
		t.lend(p)
		step.As = p.who
		t.judge(m, api.Check{Step: step}, t.ask(ctx, step))
	}
}

// judge notes how a step has ended, and keeps what it is to keep.
func (t *trial) judge(m *Module, c api.Check, a answer) bool {
	fault := a.fault(t.kept.fill(c.Want, asIs))
	if code, refused := member(a.body, "error"); refused && code == c.Unless {
		fault = ""
	}
	if c.Keep != "" && fault == "" {
		text, found := member(a.body, c.Member)
		if !found {
			fault = "there is no " + c.Member
		}
		t.kept[c.Keep] = value{text, secretMember.MatchString(c.Member)}
	}
	if c.As != "" {
		c.Step = named(strings.ToLower(c.As), c.Step)
	}
	step := Step{Say: c.Say, Milliseconds: float64(a.took.Round(100*time.Microsecond)) / float64(time.Millisecond), Fault: fault}
	if fault != "" {
		delete(t.kept, c.Keep)
		step.Request, step.Answer = t.kept.show(c.Step), t.kept.hide(string(a.body))
	}
	t.smoke.note(m, step)
	return fault == ""
}

// named says who makes a step.
func named(who string, s api.Step) api.Step {
	s.Say = who + ": " + s.Say
	return s
}
