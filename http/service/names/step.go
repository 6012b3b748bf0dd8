package names

import (
	"slices"

	"coffer/fsm/identity"
	"coffer/store"
)

// perStep is how many users or rows of trails one step reads. That takes a few milliseconds.
const perStep = 256

// progress is how far an index has read. It reads each user once, and again whenever their audit
// trail grows, as it does with each command that adds, renames or deletes them, or gives their identity
// check a name. A transfer writes to no trail, and so costs the index nothing.
type progress struct {
	begun    bool
	followed uint64       // number of the next row of the trails
	after    store.Cursor // the last user of the first reading
	filled   bool         // the first reading is over
}

// Step reads a bounded part of what the index lacks, and reports whether it now knows all names of the
// view. It fails if this node lacks a data key, and the next step tries again.
func (x *Index) Step(v *store.View) (current bool, err error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	p, length := &x.progress, identity.AuditLength(v)
	if !p.begun {
		*p = progress{begun: true, followed: length}
	}
	switch {
	case length < p.followed: // An older view would bring back names that have changed since.
		return p.filled, nil
	case length > p.followed:
		err = x.follow(v, min(length, p.followed+perStep))
	}
	if err == nil && !p.filled {
		err = x.fill(v)
	}
	return p.filled && p.followed == length, err
}

// follow reads the users of the rows of the trails below a number.
func (x *Index) follow(v *store.View, end uint64) error {
	users, archived := concerned(v, x.progress.followed, end)
	if archived != nil { // Reading all users again needs no archive.
		x.progress = progress{begun: true, followed: identity.AuditLength(v)}
		return nil
	}
	people := x.keys.In(v)
	for _, id := range users {
		u, _ := identity.Get(v, identity.TenantOf(v, id), id)
		if err := x.enter(v, people, &u); err != nil {
			return err
		}
	}
	x.progress.followed = end
	return nil
}

// concerned lists the users of some rows of the trails. It fails if they are in an archive that cannot be read.
func concerned(v *store.View, start, end uint64) (users []store.ID, archived error) {
	defer store.CatchArchiveError(&archived)
	for number := start; number < end; number++ {
		row := identity.AuditAt(v, number+1)
		if !isPayment(&row) {
			users = append(users, row.User)
		}
	}
	return slices.Compact(users), nil
}

// fill goes on with the first reading of all users.
func (x *Index) fill(v *store.View) error {
	people, read := x.keys.In(v), 0
	for cursor, u := range identity.AllUsers(v, x.progress.after) {
		if read == perStep {
			return nil
		}
		if err := x.enter(v, people, &u); err != nil {
			return err
		}
		x.progress.after = slices.Clone(cursor)
		read++
	}
	x.progress.filled = true
	return nil
}

// isPayment recognises the row that a payment leaves. Most rows are such, and none of them changes a name.
func isPayment(row *identity.AuditRow) bool {
	return row.Trail == identity.MoneyTrail && len(row.Details) > 0 && row.Details[0].Name == "transactionId"
}
