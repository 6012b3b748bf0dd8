package qchaingov

import (
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/product/aevion/governance"
	"coffer/http/api"
	"coffer/store"
)

// tellers say what this area tells outside, by the kind of event.
func (a *Area) tellers() map[string]api.Teller {
	return map[string]api.Teller{
		"governance.opened":   a.tell("proposal.opened"),
		"governance.passed":   a.tell("proposal.passed"),
		"governance.rejected": a.tell("proposal.rejected"),
	}
}

// tell tells the author what has become of a proposal, as it was then.
func (a *Area) tell(kind string) api.Teller {
	return func(v *store.View, e outbox.Event) []api.Message {
		p, _ := governance.Get(v, identity.AEVION, store.ID(e.Text("proposalId")))
		if kind == "proposal.opened" {
			ends, _ := e.Number("endsAt")
			p.Status, p.Outcome, p.ClosedAt, p.EndsAt = governance.Open, "", 0, store.Time(ends)
		}
		return []api.Message{{User: e.Users[0], Type: kind, Data: a.read(v, &p)}}
	}
}

// describedEvents are the webhooks of this package, for the OpenAPI document.
var describedEvents = []api.Event{
	{
		Name: "Proposal", Summary: "A vote has begun or ended", Data: wholeProposal{},
		Types: []string{"proposal.opened", "proposal.passed", "proposal.rejected"},
	},
}
