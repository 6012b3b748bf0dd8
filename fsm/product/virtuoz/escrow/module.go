package escrow

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/member"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "escrow",
		Tables: fsm.Tables{
			Bound:   []store.Shape{contracts},
			Unbound: []store.Shape{evidence},
		},
		Commands: []fsm.Handler{
			fsm.Handle(Create, create), fsm.Handle(Fund, fund), fsm.Handle(Release, release), fsm.Handle(Cancel, cancel), fsm.Handle(Expire, expire),
			fsm.Handle(OpenDispute, openDispute), fsm.Handle(RejectDispute, rejectDispute), fsm.Handle(Resolve, resolve),
			fsm.Handle(AddEvidence, addEvidence), fsm.Handle(DeleteEvidence, deleteEvidence),
		},
		Listens: []fsm.Listener{member.Leaving.Listen(partyLeaving)},
		Invariants: []fsm.Invariant{
			{Name: "escrow holds the money of funded contracts", Check: moneyHeld},
			{Name: "contracts stand where their events lead", Check: livesLawful},
		},
	}
}

func moneyHeld(v *store.View) error {
	owed := map[string]ledger.Amount{}
	for _, c := range contracts.Scan(v, store.All{}, nil) {
		if c.Status.Holds() {
			owed[c.Terms.Currency] += c.Terms.Amount
		}
	}
	for _, a := range asset.All {
		if held := ledger.SystemBalance(v, identity.VirtuOZ, ledger.Escrow, a.Code); held != owed[a.Code] {
			return fmt.Errorf("escrow holds %d %s, contracts have %d", held, a.Code, owed[a.Code])
		}
	}
	return nil
}

// livesLawful walks each contract through the table again.
func livesLawful(v *store.View) error {
	for _, c := range contracts.Scan(v, store.All{}, nil) {
		var walked Contract
		for _, e := range c.Trail.Page(v, 0, int(c.Trail.Count)) {
			if err := walked.allows(e.Kind, c.SideOf(e.ActorKind, e.Actor)); err != nil {
				return fmt.Errorf("event %d of %s, %s: %w", e.Sequence, c.ID, e.Kind, err)
			}
			walked.Status = life[e.Kind].to
		}
		if walked.Status != c.Status || (c.Status == Disputed) != (c.Dispute.Status == DisputeOpen) {
			return fmt.Errorf("%s is %s with a dispute %q, its events lead to %s", c.ID, c.Status, c.Dispute.Status, walked.Status)
		}
	}
	return nil
}
