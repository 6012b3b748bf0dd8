package donation

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "donation",
		Tables: fsm.Tables{
			Bound:   []store.Shape{campaigns, donations, pools},
			Unbound: []store.Shape{tallies, raised, supporters},
		},
		Commands: []fsm.Handler{
			fsm.Handle(StartCampaign, start), fsm.Handle(ApproveCampaign, approve), fsm.Handle(RejectCampaign, reject),
			fsm.Handle(CloseCampaign, closeCampaign), fsm.Handle(Donate, donate), fsm.Handle(DisburseCampaign, disburse),
			fsm.Handle(RefundDonation, refund), fsm.Handle(OpenPool, openPool), fsm.Handle(PausePool, pausePool), fsm.Handle(ResumePool, resumePool),
		},
		Listens: []fsm.Listener{identity.AccountDeleted.Listen(organizerDeleted)},
		Invariants: []fsm.Invariant{
			{Name: "treasuries hold what was given and neither paid out nor back", Check: treasuriesAddUp},
			{Name: "pools hold what they have not added to donations", Check: poolsAddUp},
			{Name: "campaigns, donors and sums are counted", Check: countsAddUp},
		},
	}
}
