package clearing

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/money"
)

// givingBack wraps the handler of a message that gives money back to a card. From a credential that staff may have seen, a new
// such message needs an approver, because an employee could invent it for a card of their own. The messages that take money
// cannot wait, and pay only the card network.
func givingBack(noun string, handle func(*fsm.Context, Message) (Answer, error)) func(*fsm.Context, Message) (Answer, error) {
	return func(ctx *fsm.Context, m Message) (Answer, error) {
		if !identity.ActsWithSeenKey(ctx) {
			return handle(ctx, m)
		}
		_, isRepeat := receipts.Find(ctx, ctx.Actor.Tenant, m.Reference)
		answer, err := handle(ctx, m)
		if err != nil || isRepeat {
			return answer, err
		}
		return answer, identity.RequireUseApproval(ctx, identity.UseOf("report a card "+noun, m.show(noun), m.Reference, m.Facts))
	}
}

// show has what the approver needs to find the message in the card processor's records.
func (m *Message) show(noun string) fsm.Object {
	o := fsm.Object{Kind: "card " + noun, ID: m.Reference}
	switch {
	case m.Money.Amount == 0:
		o.Fields = append(o.Fields, fsm.Field{Name: "amount", Value: "the whole payment"})
	case m.Money.Currency == "":
		o.Fields = append(o.Fields, fsm.Field{Name: "amount", Value: fmt.Sprint(m.Money.Amount, " minor units")})
	default:
		o.Fields = append(o.Fields, fsm.Field{Name: "amount", Value: money.Text(m.Money.Amount, m.Money.Currency)})
	}
	if m.Billed != 0 {
		o.Fields = append(o.Fields, fsm.Field{Name: "billed", Value: fmt.Sprint(m.Billed, " minor units")})
	}
	if m.Follows != "" {
		o.Fields = append(o.Fields, fsm.Field{Name: "payment", Value: m.Follows})
	}
	if m.Authorization != 0 {
		o.Fields = append(o.Fields, fsm.Field{Name: "authorization", Value: fmt.Sprint(m.Authorization)})
	}
	return o
}
