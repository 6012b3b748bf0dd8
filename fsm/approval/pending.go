package approval

import (
	"fmt"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/store"
)

// ErrPending refuses a closing that would keep pending requests from being booked. Its detail "approvalIds" lists them.
var ErrPending = fsm.Reject(fsm.Conflict, "approval_pending")

// Pending lists the ids of requests that wait for approval, the first to expire first.
type Pending []store.ID

// maxListed bounds the ids in a refusal, which is stored.
const maxListed = 20

// String returns the first ids, with commas between them.
func (p Pending) String() string {
	var ids []string
	for _, id := range p[:min(len(p), maxListed)] {
		ids = append(ids, string(id))
	}
	if len(p) > maxListed {
		return fmt.Sprintf("%s and %d more", strings.Join(ids, ", "), len(p)-maxListed)
	}
	return strings.Join(ids, ", ")
}

// Err returns ErrPending with the ids, or nil if there are none.
func (p Pending) Err() error {
	if len(p) == 0 {
		return nil
	}
	return ErrPending.With(fsm.Text("approvalIds", p.String()))
}

// Stranded returns the requests of all tenants that wait at a time, and for which needs is true. Whatever closes an object
// asks for those that need the object, and is refused if there are any.
func Stranded(r store.Reader, now store.Time, needs func(*Wish) bool) (all Pending) {
	if legacyStrandsRequests(r) {
		return nil
	}
	for _, w := range Due(r) {
		if w.ExpiresAt > now && needs(&w) {
			all = append(all, w.ID)
		}
	}
	return all
}

// StrandedOn is Stranded for the requests that would post on an account.
func StrandedOn(r store.Reader, now store.Time, account store.ID) Pending {
	touches := func(m fsm.Movement) bool { return m.Debit == account || m.Credit == account }
	return Stranded(r, now, func(w *Wish) bool {
		effects, _ := EffectsOf(r, w.ID)
		return slices.ContainsFunc(effects.Postings, touches)
	})
}
