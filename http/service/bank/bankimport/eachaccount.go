package bankimport

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// ordinalsOfAccount is more than the number of entries that a file can have.
const ordinalsOfAccount = 1 << 24

// jobsFor returns one job for each of the bank accounts that the file concerns. Each has only its own statements.
func (j *job) jobsFor(tenants []string) ([]*job, error) {
	jobs := make([]*job, len(tenants))
	numbers := make([]string, len(tenants))
	err := j.view(func(v *store.View) error {
		for i, tenant := range tenants {
			own := *j
			own.Tenant = tenant
			own.concerned = tenants
			if err := own.loadAccount(v); err != nil {
				return err
			}
			if j.Reach.isOfLink() && tenant != j.Tenant { // The accounts share one plan, so their rows need different keys.
				own.firstOrdinal = uint32(1+slices.Index(payment.TenantsOf(v, payment.LedgerOf(tenant)), tenant)) * ordinalsOfAccount
			}
			jobs[i] = &own
			numbers[i] = own.account
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	for _, own := range jobs {
		if len(jobs) > 1 {
			file := *j.file
			file.Statements = slices.Clone(file.Statements)
			own.file = &file
			own.notes = slices.Clone(j.notes)
			own.Unattended = false // What is foreign to one account may be for the next.
			own.Agreed = j.Agreed || j.Unattended
		}
		if err := own.keepOwn(numbers); err != nil {
			return nil, err
		}
	}
	return jobs, nil
}

// askPermits asks for the permits of all jobs before any of them runs. So a second operator gets all requests of the file at once.
func askPermits(jobs []*job) (pending error) {
	for _, j := range jobs {
		err := j.askPermit()
		if err != nil && !fsm.ErrSecondOperator.Is(err) {
			return err
		}
		pending = cmp.Or(pending, err)
	}
	return pending
}

// runAll imports the file for one bank account after the other, and adds up the results.
func runAll(jobs []*job, plan *Plan) (all Result, err error) {
	if plan != nil {
		*plan = nil
	}
	for _, j := range jobs {
		if plan != nil {
			j.Planned = new(Plan)
		}
		err = j.loadPlan()
		if err == nil {
			err = j.run()
		}
		if plan != nil {
			*plan = append(*plan, *j.Planned...)
		}
		if !j.hasSiblings {
			return j.result, err
		}
		all.addAccount(payment.BankAccountOf(j.Tenant), &j.result, len(jobs) > 1)
		if err != nil {
			break
		}
	}
	return all, err
}

// addAccount adds the result for one of a ledger's several bank accounts. If the file concerns more than one of them, each
// note says which it is about.
func (r *Result) addAccount(name string, part *Result, isOneOfSeveral bool) {
	r.BankAccounts = append(r.BankAccounts, name)
	r.New += part.New
	r.Known += part.Known
	for _, w := range part.Waiting[:min(len(part.Waiting), maxWaiting-len(r.Waiting))] {
		w.BankAccount = name
		r.Waiting = append(r.Waiting, w)
	}
	for _, t := range part.Totals {
		t.BankAccount = name
		r.Totals = append(r.Totals, t)
	}
	for _, text := range part.Notes {
		if isOneOfSeveral {
			text = "Bank account " + name + ": " + text
		}
		r.note("%s", text)
	}
}
