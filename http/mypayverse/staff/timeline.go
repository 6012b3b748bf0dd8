package staff

import (
	"strings"

	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/console"
)

// payoutTimeline is the way of a payout to the chain. The times of signing are known as long as its slot is kept.
func payoutTimeline(v *console.Visit, t hotwallet.Transaction) (steps console.Timeline) {
	if t.Request.By == "" {
		steps.Add(t.CreatedAt, "Recorded")
	} else {
		steps.Add(t.CreatedAt, console.Text("Requested by %v", name(v, t.Request.By)))
	}
	switch {
	case t.Request.Rejected:
		steps.Add(t.Request.DecidedAt, console.Text("Rejected by %v", name(v, t.Request.DecidedBy)))
		return steps
	case t.Request.DecidedBy != "":
		steps.Add(t.Request.DecidedAt, console.Text("Approved by %v", name(v, t.Request.DecidedBy)))
	case t.Request.Automatic:
		steps.Add(t.CreatedAt, "Approved automatically, within the limits")
	}
	if s, _ := hotwallet.SlotOf(v.View, t.Customer, t.From, t.Nonce); s.Transaction == t.ID {
		for i, variant := range s.Variants {
			steps.Add(variant.At, console.Text("Signed: %v", strings.ToLower(variantName(i, variant.Filler))))
		}
	}
	if t.Block != 0 {
		steps.Append(console.Text("Included in block %v", console.Number(t.Block)))
	}
	if t.State.Final() {
		steps.Add(t.UpdatedAt, console.Plain(console.Words(t.Status())))
	}
	return steps
}

// variantName says what the variant at a position of its slot is.
func variantName(position int, filler bool) string {
	switch {
	case filler:
		return "A cancellation"
	case position > 0:
		return "The transfer with a higher fee"
	}
	return "The transfer"
}
