package probe

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"coffer/http/api"
	"coffer/store/visible"
)

// An awaited step is repeated at this interval, until this time has passed.
const (
	awaitInterval = 500 * time.Millisecond
	awaitTimeout  = 15 * time.Second
)

// checkOptional makes a step that the walk can do without, or skips it. It reports false if the step has failed.
func (t *trial) checkOptional(ctx context.Context, w *api.Walk, m *Module, c api.Check) bool {
	if c.Needs != "" && !t.kept.has(c.Needs) {
		if slices.Contains(w.Credential, c.Needs) {
			t.smoke.skip(m, c.Say, "it needs this line in the --accounts file, with your value for the capitals: "+lineOf(w))
		}
		return true // Otherwise an earlier step was skipped, and has said why.
	}
	if c.InPlaceOf != "" && t.kept.has(c.InPlaceOf) {
		return true
	}
	if c.Fresh && !t.fresh() {
		t.smoke.skip(m, c.Say, "it is made only on a test installation, with accounts that the test registers")
		return true
	}
	if reason := t.enterOptionally(ctx, m, c.As); reason != "" {
		t.smoke.skip(m, c.Say, reason)
		return true
	}
	a := t.await(ctx, c)
	if reason := t.excuse(c, &a); reason != "" {
		t.smoke.skip(m, c.Say, reason)
		return true
	}
	return t.judge(m, c, a)
}

// enterOptionally signs a member of staff in, or returns why it cannot. It tries a password only once.
func (t *trial) enterOptionally(ctx context.Context, m *Module, who string) (reason string) {
	if who == "" || t.kept.has(who) {
		return ""
	}
	name := strings.ToLower(who)
	p := person{who: who, Account: t.smoke.Accounts[who]}
	if p.Account == nil {
		return "it needs a test user for the role " + name + " in the --accounts file"
	}
	refused := "the test user for the role " + name + " cannot sign in"
	if slices.Contains(t.refused, who) {
		return refused
	}
	t.lend(&p)
	login := api.Check{Step: named(name, t.Login)}
	login.Keep = who
	a := t.ask(ctx, login.Step)
	if a.fault("") != "" || !t.judge(m, login, a) {
		t.refused = append(t.refused, who)
		return refused
	}
	t.entered = append(t.entered, p)
	return ""
}

// await makes the call of a step, and repeats that of an awaited step until its answer is the wanted one.
func (t *trial) await(ctx context.Context, c api.Check) answer {
	deadline := time.Now().Add(awaitTimeout)
	for {
		a := t.ask(ctx, c.Step, c.Headers...)
		isPending := c.Awaited && a.fault("") == "" && a.fault(t.kept.fill(c.Want, asIs)) != ""
		if !isPending || time.Now().After(deadline) {
			return a
		}
		select {
		case <-time.After(awaitInterval):
		case <-ctx.Done():
			return a
		}
	}
}

// excuse returns why an answer skips an optional step instead of failing it, or "" if it does not.
func (t *trial) excuse(c api.Check, a *answer) string {
	code, _ := member(a.body, "error")
	// Many proxies do not publish the routes of staff.
	isClosed := slices.Contains([]int{http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound}, a.status)
	switch {
	case c.Cleans:
		return "" // The operator has to know that something was left behind.
	case a.isLimited():
		return "this address has reached a rate limit of the server"
	case a.status == http.StatusAccepted:
		return "it needs the approval of a second administrator"
	case slices.Contains(c.Excuses, code):
		return "the server refuses it with " + code
	case isClosed && slices.Contains(t.Staff, c.As):
		return strings.TrimSpace(fmt.Sprintf("the test user for the role %s is refused with %d %s", strings.ToLower(c.As), a.status, code))
	}
	return ""
}

// cleanUp makes those of the steps after a failure that remove what the walk has created.
func (t *trial) cleanUp(ctx context.Context, w *api.Walk, m *Module, rest []api.Check) {
	for _, c := range rest {
		if c.Cleans {
			t.checkOptional(context.WithoutCancel(ctx), w, m, c)
		}
	}
}

// skip adds a step that was not made to a module, and prints it.
func (s *Smoke) skip(m *Module, say, reason string) {
	m.Steps = append(m.Steps, Step{Say: say, Skipped: reason})
	s.say(visible.Sprintf("%-16s %11s  %s: skipped, because %s", m.Name, "-", say, reason))
}
