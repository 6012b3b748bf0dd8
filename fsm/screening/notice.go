package screening

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// TooManyEntries is the name of the rule in a notice. That is an alert which says that a rule has not seen all that it
// should have, because its customer has more than Count entries within its Hours or Days.
const TooManyEntries = "too_many_entries_to_check"

// NoticesSince is the state-machine version that adds notices.
const NoticesSince = 6

// noticedFor is how long a customer gets no further notice. A busy merchant would otherwise have a new case as soon as the last one is decided.
const noticedFor = 365 * store.Day

// noticed says until when officers count as told about a customer.
type noticed struct {
	Customer store.ID   `cbor:"1,keyasint"`
	Until    store.Time `cbor:"2,keyasint"`
}

var notices = store.NewTable("screening.notices", func(n *noticed) store.ID { return n.Customer }).Since(NoticesSince)

// VersionNeeded implements fsm.Versioned.
func (a Alerts) VersionNeeded() uint32 {
	if slices.ContainsFunc(a.Raised, isNotice) {
		return NoticesSince
	}
	return 0
}

func isNotice(r Raised) bool { return r.Rule.Name == TooManyEntries }

// withoutKnownNotices leaves out the notices that officers have had, and remembers the others. It takes the alerts of one
// customer, and how many of them the case has room for. A notice that finds no room is not remembered, and so comes again.
func withoutKnownNotices(ctx *fsm.Context, alerts []Raised, room int) (fresh []Raised) {
	if ctx.Version < NoticesSince {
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
