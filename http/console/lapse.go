package console

import (
	"slices"

	"coffer/fsm/approval"
)

// approveOpens is the button that opens the question of an approval, on every card.
const approveOpens = "Approve…"

var lapseWords = map[approval.Lapse]HTML{
	approval.AskerSuspended:     "The person who has asked is suspended, so this cannot be approved",
	approval.AskerWithoutRole:   "The person who has asked has lost the role, so this cannot be approved",
	approval.AskerWithoutFactor: "The person who has asked no longer has the second factor of that sign-in, so this cannot be approved",
}

// Lapsed takes the approval from the acts of a card if its request has lapsed, and says why in the
// first finding. The other acts stay, so that the request can be rejected. Call it once the acts are set.
func (c *Card) Lapsed(lapse approval.Lapse) {
	if lapse != "" {
		c.BarApproval(lapseWords[lapse])
	}
}

// BarApproval removes the approval, and puts the reason first unless the card has it already.
func (c *Card) BarApproval(why HTML) {
	c.Acts = slices.DeleteFunc(c.Acts, func(a Ask) bool { return a.Open == approveOpens })
	if !slices.Contains(c.Unusual, why) {
		c.Unusual = slices.Insert(c.Unusual, 0, why)
	}
}
