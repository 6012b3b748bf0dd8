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
	smoke     *Smoke
	report    *Report
	kept      values
	entered   []person
	refused   []string                                                      // Staff who could not sign in for an optional step.
	hasHealth bool                                                          // The server answers the health of the walk that is under way.
	prepare   func(*http.Request, func(string) string) (api.Decoder, error) // of the walk that is under way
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
		isOfAnotherAPI := slices.ContainsFunc(walks(), func(w api.Walk) bool { return strings.EqualFold(w.Module, who) })
		if !slices.Contains(t.Staff, who) && !isOfAnotherAPI {
			return false
		}
	}
	return t.report.Sandbox
}

func (t *trial) run(ctx context.Context) error {
	for i := range t.Walks {
		w := &t.Walks[i]
		isNamed := isAmong(t.smoke.Modules, t.Trial, w)
		if len(t.smoke.Modules) > 0 && !isNamed {
			continue
		}
		m := &Module{Name: w.Module, State: Passed, Steps: []Step{}, isNamed: isNamed}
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

// greet reports whether the server has a module, and that is healthy.
func (t *trial) greet(ctx context.Context, w *api.Walk, m *Module) (bool, error) {
	health := api.Check{Step: api.Step{Say: "be healthy", Method: http.MethodGet, Path: w.Health}}
	a := get(ctx, t.smoke.Base, w.Health, "linearizable")
	if a.err != nil && len(t.report.Modules) == 1 && ctx.Err() == nil {
		return false, fmt.Errorf("%w: %w", exit.ErrUnreachable, a.err)
	}
	t.hasHealth = !a.isAbsent()
	locked := a
	if w.Locked != "" && (a.status == http.StatusOK || !t.hasHealth) {
		locked = get(ctx, t.smoke.Base, w.Locked, "stale")
	}
	if !t.hasHealth && locked.isAbsent() {
		t.smoke.end(m, Absent, "this server does not serve this API")
		return false, nil
	}
	t.report.Sandbox = a.sandbox
	if t.hasHealth && !t.note(m, health, a, a.healthFault()) {
		return false, nil
	}
	refuse := api.Check{Step: api.Step{Say: "refuse a request without credentials", Method: http.MethodGet, Path: w.Locked}}
	return w.Locked == "" || t.note(m, refuse, locked, everydayRouteOf(w).fault(&locked)), nil
}

// lendCredential keeps the words of a module's line. It reports false if the file has none.
func (t *trial) lendCredential(w *api.Walk) bool {
	account := t.smoke.Accounts[strings.ToUpper(w.Module)]
	if account == nil {
		return false
	}
	const maxAppDigits = 12 // A longer word is a misplaced secret.
	for i, word := range account.Words {
		name := w.Credential[i]
		t.kept[strings.Trim(name, "[]")] = value{text: word, secret: !isOptional(name) && (name != "APP" || len(word) > maxAppDigits)}
	}
	return true
}

// walk makes the steps of a module up to the first that fails.
func (t *trial) walk(ctx context.Context, w *api.Walk, m *Module) error {
	isHealthy, err := t.greet(ctx, w, m)
	if !isHealthy {
		return err
	}
	if w.Credential != nil && !t.lendCredential(w) && !w.CredentialIsOptional {
		t.smoke.end(m, Partly, "the remaining steps need this line in the --accounts file, with your values for the capitals: "+lineOf(w))
		return nil
	}
	t.prepare = w.Prepare
	for i, c := range w.Checks {
		if c.Optional {
			if !t.checkOptional(ctx, w, m, c) {
				t.cleanUp(ctx, w, m, w.Checks[i+1:])
				return nil
			}
			continue
		}
		if c.Path == w.Health && !t.hasHealth {
			t.smoke.end(m, Partly, "the remaining steps need a server of a later release")
			return nil
		}
		if c.Keep != "" && t.kept.has(c.Keep) || c.Fresh && !t.fresh() {
			continue
		}
		if c.As != "" && !t.kept.has(c.As) {
			if entered, err := t.enter(ctx, m, c.As); err != nil || !entered {
				return err
			}
		}
		if !t.check(ctx, m, c) {
			return nil
		}
	}
	return nil
}

// check makes one step, and reports whether the walk goes on.
func (t *trial) check(ctx context.Context, m *Module, c api.Check) bool {
	a := t.ask(ctx, c.Step)
	if c.Declined != "" && a.isOwn(http.StatusForbidden) {
		t.smoke.end(m, Partly, c.Declined)
		return false
	}
	if !t.judge(m, c, a) {
		return false
	}
	if c.Choose == nil {
		return true
	}
	chosen, reason := c.Choose(a.body, t.kept.text)
	for name, text := range chosen {
		t.kept[name] = value{text: text}
	}
	if reason != "" {
		t.smoke.end(m, Partly, reason)
	}
	return reason == ""
}

// enter signs a person in. The error is that the operator has to name an account.
func (t *trial) enter(ctx context.Context, m *Module, who string) (bool, error) {
	name := strings.ToLower(who)
	p, step := person{who: who, Account: t.smoke.Accounts[who]}, t.Login
	switch {
	case p.Account != nil:
	case slices.Contains(t.Staff, who):
		t.smoke.end(m, Partly, "the remaining steps need a test user for the role "+name+" in the --accounts file")
		return false, nil
	case !t.fresh():
		return false, exit.Usage{Err: fmt.Errorf("%s needs a test user for the role %s: add one to the --accounts file. The test creates accounts only on test installations", m.Name, name)}
	default:
		p.registered, p.Account = true, &Account{Email: "smoke-" + t.kept["RUN"].text + "-" + name + "@example.org", Password: rand.Text()}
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

// lend gives the next steps the address and the password of a person. What is no address may be a misplaced password.
func (t *trial) lend(p *person) {
	t.kept["EMAIL"], t.kept["PASSWORD"] = value{text: p.Email, secret: !strings.Contains(p.Email, "@")}, value{text: p.Password, secret: true}
}

// leave closes what was opened for the trial, and signs everybody else out.
func (t *trial) leave(ctx context.Context) {
	if len(t.entered) == 0 {
		return
	}
	m := t.report.module("accounts")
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
	if c.Unless != "" && a.has("error="+c.Unless) {
		fault = ""
	}
	if c.Keep != "" && fault == "" {
		text, found := member(a.body, c.Member)
		if !found {
			fault = "the response has no field " + c.Member
		}
		t.kept[c.Keep] = value{text, secretMember.MatchString(c.Member)}
	}
	return t.note(m, c, a, fault)
}

// note records a step, and reports whether it has passed.
func (t *trial) note(m *Module, c api.Check, a answer, fault string) bool {
	if slices.ContainsFunc(t.entered, func(p person) bool { return p.who == c.As }) {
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
