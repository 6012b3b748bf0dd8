package screening

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// TooManyEntries is the rule name that marks an alert as a notice. A notice tells officers that a rule could not examine
// all of a customer's entries, because the customer has more than Rule.Count of them within the rule's Hours or Days.
const TooManyEntries = "too_many_entries_to_check"

// noticesSince is the state-machine version that adds notices.
const noticesSince = 6

// noticedFor is how long further notices about a customer are suppressed after one was recorded. A busy merchant would
// otherwise have a new case as soon as the last one is decided.
const noticedFor = 365 * store.Day

// noticed records until when further notices about a customer are suppressed.
type noticed struct {
	Customer store.ID   `cbor:"1,keyasint"`
	Until    store.Time `cbor:"2,keyasint"`
}

var notices = store.NewTable("screening.notices", func(n *noticed) store.ID { return n.Customer }).Since(noticesSince)

// VersionNeeded implements fsm.Versioned.
func (a Alerts) VersionNeeded() uint32 {
	if slices.ContainsFunc(a.Raised, isNotice) {
		return noticesSince
	}
	return 0
}

func isNotice(r Raised) bool { return r.Rule.Name == TooManyEntries }

// withoutKnownNotices returns the alerts of one customer without the notices that are suppressed, and starts the
// suppression for a notice that it keeps. The argument room is how many more alerts the case can hold. A notice that does
// not fit into the case starts no suppression, so that it is recorded the next time it is raised.
func withoutKnownNotices(ctx *fsm.Context, alerts []Raised, room int) (fresh []Raised) {
	if legacyRepeatsNotices(ctx) {
		return alerts
	}
	for _, a := range alerts {
		if isNotice(a) {
			known, _ := notices.Get(ctx, a.Customer.ID)
			if known.Until > ctx.Now {
				continue
			}
			if len(fresh) < room {
				notices.Put(ctx, noticed{Customer: a.Customer.ID, Until: ctx.Now.Add(noticedFor)})
			}
		}
		fresh = append(fresh, a)
	}
	return fresh
}
