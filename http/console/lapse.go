package console

import (
	"slices"

	"coffer/fsm/approval"
)

// approveOpens is the label of the button that opens the confirmation form of an approval. Every Card uses this label, and
// BarApproval recognizes the approve action by it.
const approveOpens = "Approve…"

var lapseWords = map[approval.Lapse]HTML{
	approval.AskerSuspended:     "The requester is suspended, so this request cannot be approved",
	approval.AskerWithoutRole:   "The requester no longer has the required role, so this request cannot be approved",
	approval.KeyRevoked:         "The API key that made this request has been revoked, so the request cannot be approved",
	approval.AskerWithoutFactor: "The requester no longer has the second factor that they signed in with, so this request cannot be approved",
}

// Lapsed removes the approve action from a Card if its approval request has lapsed, and gives the reason as the first warning.
// The other actions remain, so that the request can still be rejected. Call it after Acts is set.
func (c *Card) Lapsed(lapse approval.Lapse) {
	if lapse != "" {
		c.BarApproval(lapseWords[lapse])
	}
}

// MayBeApproved reports whether the Card still has its approve action.
func (c *Card) MayBeApproved() bool {
	return slices.ContainsFunc(c.Acts, func(a Ask) bool { return a.Open == approveOpens })
}

// BarApproval removes the approve action from a Card. It adds why as the first warning, unless the Card has that warning
// already.
func (c *Card) BarApproval(why HTML) {
	c.Acts = slices.DeleteFunc(c.Acts, func(a Ask) bool { return a.Open == approveOpens })
	if !slices.Contains(c.Unusual, why) {
		c.Unusual = slices.Insert(c.Unusual, 0, why)
	}
}
