// Package clearing is what happens when an issued card pays: the checks of an authorization,
// its hold, and the clearings, reversals, refunds and disputes that follow. Only an
// authorization can be declined; what the network reports afterwards is a fact.
package clearing

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "clearing",
		Tables: fsm.Tables{
			Bound:   []store.Shape{disputes},
			Unbound: []store.Shape{unlisted, allRules, earlies},
		},
		Commands: []fsm.Handler{
			ofNetwork(Authorize, authorize), fsm.Handle(Decide, decide), fsm.Handle(Expire, expire),
			ofNetwork(Clear, clearOnce),
			ofNetwork(Reverse, givingBack("reversal", reverseOrWait)), ofNetwork(Refund, givingBack("refund", once(refund))),
			fsm.Handle(SetSecurity, setSecurity), fsm.Handle(SetControls, setControls), fsm.Handle(SetLimit, setLimit),
			fsm.Handle(OpenDispute, openDispute), fsm.Handle(DecideDispute, decideDispute),
		},
		Listens: []fsm.Listener{holder.Leaving.Listen(keepDisputant)},
		Invariants: []fsm.Invariant{
			{Name: "card payments hold and have posted what they say", Check: paymentsAddUp},
			{Name: "disputes have credited what their status says", Check: disputesAddUp},
		},
	}
}

// ofNetwork is like fsm.Handle for a message of the card network, which the first credential may not send.
func ofNetwork[In any](command fsm.Command[In, Answer], handle func(*fsm.Context, In) (Answer, error)) fsm.Handler {
	command.Rejects = command.Rejects.And(identity.ErrScopeMissing)
	return fsm.Handle(command, func(ctx *fsm.Context, in In) (Answer, error) {
		if err := client.RefuseFirst(ctx); err != nil {
			return Answer{}, err
		}
		return handle(ctx, in)
	})
}
