package simulate

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"coffer/fsm"
	productscreening "coffer/fsm/screening"
	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/store"
)

// list puts a customer or a payee on the bank's own list. Without two officers no case could ever end, so it then does nothing.
func (w *world) list(s step) {
	name := s.arguments[0]
	if !hasTwoOperators() || w.isListed(name) {
		return
	}
	w.listed = append(w.listed, listing{id: w.steps, name: name})
	w.importList()
	for _, t := range w.tenants {
		isScreened := t.name != myPayVerse || payeeAddresses[name] != "" // MyPayVerse does not know the names of users.
		t.stopped[name] = isScreened
	}
}

func (w *world) isListed(name string) bool {
	return slices.ContainsFunc(w.listed, func(l listing) bool { return l.name == name })
}

// letPayeeGo ends the stop of a payee at all APIs.
func (w *world) letPayeeGo(name string) {
	for _, t := range w.tenants {
		t.stopped[name] = false
	}
}

// delist ends no customer's stop, which needs a decision. A payee's later payouts may leave.
func (w *world) delist(s step) {
	l, at, found := fromNewest(w.listed, s.number(0))
	if !found {
		return
	}
	w.listed = slices.Delete(w.listed, at, at+1)
	if slices.Contains(payeeNames, l.name) {
		w.letPayeeGo(l.name)
	}
	w.importList()
}

// importList returns when every customer has been screened against the list.
func (w *world) importList() {
	text := "id,type,name,birth,identifier\nfirst,company,Zyxwellian Holdings,,\n"
	for _, l := range w.listed {
		text += fmt.Sprintf("%d-%s,person,%s,,%s\n", l.id, l.name, fullNames[l.name], payeeAddresses[l.name])
	}
	path := w.write("own.csv", []byte(text))
	w.must(w.together(func(o *operator.Operator) error {
		_, err := o.ImportList(w.ctx, admin.ListImport{List: "own", Shrink: true}, path)
		return err
	}))
	w.hasList = true
	if t := w.tenantOf(ledgerName); t != nil {
		t.api.(*shop).nameParties()
	}
	w.await(stopsHold, func() error {
		status, err := w.first.ScreeningStatus(w.ctx)
		if err == nil && (status.Rescreened == nil || status.Rescreened.Set != status.Set) {
			return errors.New("the customers are not screened again")
		}
		return err
	})
	for _, t := range w.tenants {
		t.letFormerCustomersGo()
	}
}

// awaitScreening returns when no customer and no payment waits for a check.
func (w *world) awaitScreening() {
	w.await(nothingStuck, func() error {
		return w.node.Read(w.ctx, fsm.Linearizable, func(v *store.View) error {
			for _, s := range productscreening.Due(v) {
				return fmt.Errorf("%s is not screened", s.Ref.ID)
			}
			return nil
		})
	})
}

// letFormerCustomersGo ends the stop of those who have left, are off the list and have no case.
// Nobody screens a former customer for whom the bank holds no money.
func (t *tenant) letFormerCustomersGo() {
	for _, name := range customerNames {
		if !t.gone[name] || !t.stopped[name] || t.isListed(name) {
			continue
		}
		t.stopped[name] = slices.ContainsFunc(t.cases("open", "blocked"), func(c admin.Case) bool {
			return c.Kind == "customer" && t.api.owns(c.Tenant) && strings.HasSuffix(c.Hits[0].Entry, "-"+name)
		})
	}
}

func (w *world) cases(statuses ...string) (all []admin.Case) {
	for _, status := range statuses {
		w.must(w.first.EachCase(w.ctx, status, false, func(c *admin.Case) error {
			all = append(all, *c)
			return nil
		}))
	}
	return all
}

func (w *world) decide(s step) {
	verdict := productscreening.Verdict(s.arguments[1])
	takesIt := func(c admin.Case) bool {
		// The simulated bank names no payer's account, to which a rejected credit could go back. The records do not know a return before it is sent.
		isOrder := slices.ContainsFunc(w.tenants, func(t *tenant) bool { return t.orderOf(string(c.Subject)) != nil })
		return slices.Contains(c.Takes, verdict) && (verdict != "reject" || c.Kind == "payout" && isOrder)
	}
	c, _, found := fromNewest(those(w.cases("open", "blocked"), takesIt), s.number(0))
	if found {
		w.decideCase(c, verdict)
	}
}

func (w *world) decideCase(c admin.Case, verdict productscreening.Verdict) {
	err := w.together(func(o *operator.Operator) error {
		_, err := o.DecideCase(w.ctx, string(c.ID), admin.CaseDecision{Decision: verdict})
		return err
	})
	at := slices.IndexFunc(w.tenants, func(t *tenant) bool { return t.api.owns(c.Tenant) })
	mayAwaitTheBlockchain := verdict == "reject" && at >= 0 && w.tenants[at].name == myPayVerse
	if isRefusedAs(err, "decision_unfit") && (mayAwaitTheBlockchain || strings.Contains(err.Error(), "may have been paid in the refused batch")) {
		return
	}
	w.must(err)
	w.logEvent("  officers %s the case of the %s %s at %s", verdict, c.Kind, c.Subject, c.Tenant)
	if at >= 0 && !slices.Contains(w.inherited, c.Tenant) {
		w.tenants[at].noteVerdict(c, verdict)
	}
}

// noteVerdict lets a release cover only its own customer or payout, and a clearance also the payee's other payouts.
func (t *tenant) noteVerdict(c admin.Case, verdict productscreening.Verdict) {
	_, name, _ := strings.Cut(c.Hits[0].Entry, "-")
	goesOn := verdict == "clear" || verdict == "release"
	o := t.orderOf(string(c.Subject))
	switch {
	case c.Kind == "payout" && o != nil:
		t.meetings.note(o.reference, screening, staffWork)
		o.isReleased = o.isReleased || goesOn
		if verdict == "clear" && o.returns == nil {
			t.letPayeeGo(name)
		}
	case goesOn && (c.Kind == "customer" || c.Kind == "party"):
		t.stopped[name] = false
	}
	t.readOutcomes()
}

// endCases lets everybody go on, and files the reports that are due.
func (w *world) endCases() {
	for _, c := range w.cases("open", "blocked") {
		verdict := productscreening.Verdict("release")
		if slices.Contains(c.Takes, "clear") {
			verdict = "clear"
		}
		w.decideCase(c, verdict)
	}
	w.must(w.first.EachCase(w.ctx, "", true, func(c *admin.Case) error {
		_, err := w.first.FileReport(w.ctx, string(c.ID), "report about "+string(c.ID))
		return err
	}))
}

func (w *world) hasBlockedCredit() bool {
	return w.hasList && slices.ContainsFunc(w.cases("blocked"), func(c admin.Case) bool { return c.Kind == "credit" })
}
