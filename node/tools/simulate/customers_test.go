package simulate

import (
	"fmt"
	"slices"

	"coffer/node/command/operator"
)

// noteLeaving judges money that the node has let leave a customer's account, or go to a payee.
func (t *tenant) noteLeaving(name, what string) {
	if t.stopped[name] || t.suspended[name] {
		t.fail(stopsHold, "%s has gone through at %s while %s is stopped", what, t.name, name)
	}
}

// meetStop notes that an object has met the stop of a customer or a payee, if there is one.
func (t *tenant) meetStop(object string, names ...string) {
	for _, name := range names {
		if t.stopped[name] {
			t.meetings.note(object, screening)
		}
		if t.suspended[name] {
			t.meetings.note(object, suspensions)
		}
	}
}

// canSignIn reports whether customers can still use their accounts. A ledger's program acts for a frozen customer too.
func (t *tenant) canSignIn(customers ...string) bool {
	hasOwnLogins := t.name == aevion || t.name == qash || t.name == virtuOZ
	return !slices.ContainsFunc(customers, func(name string) bool { return t.gone[name] || hasOwnLogins && t.suspended[name] })
}

func (t *tenant) transfer(s step) {
	from, to, amount := s.arguments[0], s.arguments[1], 1+s.number(2)
	if from == to {
		return
	}
	reference, text := t.reference("transfer"), fmt.Sprintf("Private words of step %d only", t.steps)
	t.request(func() {
		p := payment{reference: reference, text: text}
		t.meetings.note(reference, feature(t.name), transfers)
		t.meetStop(reference, from)
		if t.canSignIn(from) && t.api.(payer).transfer(from, to, amount, &p) {
			t.noteLeaving(from, reference)
			t.payments = append(t.payments, p)
		}
	})
}

// suspendCustomer is staff's own stop, beside that of screening.
func (t *tenant) suspendCustomer(s step) {
	customer, isSuspended := s.arguments[0], s.arguments[1] == "suspend"
	t.request(func() { t.setSuspended(customer, isSuspended) })
}

func (t *tenant) setSuspended(customer string, isSuspended bool) {
	if t.gone[customer] || t.suspended[customer] == isSuspended {
		return
	}
	t.bankAPI().suspend(customer, isSuspended)
	t.suspended[customer] = isSuspended
	delete(t.logins, t.name+customer)
}

// suspendUser is the operator's command, which all payment APIs share.
func (t *tenant) suspendUser(id string, isSuspended bool) {
	verb := "resume"
	if isSuspended {
		verb = "suspend"
	}
	t.changeUser(verb, t.name, id, "")
}

func (w *world) changeUser(verb, tenant, who, role string) {
	w.must(w.together(func(o *operator.Operator) error {
		_, err := o.ChangeUser(w.ctx, verb, tenant, who, role)
		return err
	}))
}

// leave lets a customer go, whatever is under way for them.
func (t *tenant) leave(s step) {
	customer := s.arguments[0]
	t.request(func() {
		if t.gone[customer] || t.suspended[customer] || !t.api.(leaver).leave(customer) {
			return
		}
		t.gone[customer] = true
		for _, o := range t.allOrders {
			if o.customer == customer {
				t.meetings.noteIfOpen(o.reference, leaving)
			}
		}
	})
}

// takeHold removes a hold from the records, and reports whether they had it.
func (t *tenant) takeHold(h hold) bool {
	before := len(t.holds)
	t.holds = slices.DeleteFunc(t.holds, func(other hold) bool { return other == h })
	t.meetings.end(h.id)
	return len(t.holds) < before
}
