package qgood

import (
	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/donation"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) decisionRoutes() []api.Route {
	return []api.Route{
		api.Post("/campaigns/{id}/approve", a.approve, api.Spec{
			Summary: "Show a campaign to everybody", Auth: api.Bearer, Roles: administrators, Rate: api.RateStrict,
			Rejections: donation.ApproveCampaign.Rejects, NotFound: donation.ErrNoPending, Unknown: api.IgnoreUnknown,
		}),
		api.Post("/campaigns/{id}/reject", a.reject, api.Spec{
			Summary: "Refuse a campaign that waits", Auth: api.Bearer, Roles: administrators, Rate: api.RateStrict,
			Rejections: donation.RejectCampaign.Rejects, NotFound: donation.ErrNoPending, Unknown: api.IgnoreUnknown,
		}),
		api.Post("/campaigns/{id}/close", a.close, api.Spec{
			Summary: "End the donations to a campaign", Description: "For its organizer, and for administrators.", Auth: api.Bearer, Rate: api.RateStrict,
			Rejections: donation.CloseCampaign.Rejects, NotFound: donation.ErrNoCampaign, Unknown: api.IgnoreUnknown,
		}),
		api.Post("/campaigns/{id}/disburse", a.disburse, api.Spec{
			Summary: "Pay money of a campaign to its organizer's primary wallet", Auth: api.Bearer, Roles: administrators, FourEyes: "campaign_disbursed",
			Rate: api.RateMoney, Rejections: donation.DisburseCampaign.Rejects, NotFound: donation.ErrNoCampaign,
		}),
	}
}

type decidedResponse struct {
	OK       bool         `json:"ok"`
	Campaign campaignView `json:"campaign"`
}

// decided shows a campaign that somebody else may have written.
func (a *Area) decided(c *api.Call, decided *donation.Campaign, err error) (decidedResponse, error) {
	if err != nil {
		return decidedResponse{}, err
	}
	key, err := a.Personal.Of(c, decided.Organizer)
	if err != nil {
		return decidedResponse{}, err
	}
	return decidedResponse{true, campaignOf(decided, key.Text)}, nil
}

type approveRequest struct {
	campaignRequest
	Pinned   bool `json:"pinned,omitempty" doc:"Comes first in lists"`
	Featured bool `json:"featured,omitempty"`
}

func (a *Area) approve(c *api.Call, in approveRequest) (decidedResponse, error) {
	done, err := donation.ApproveCampaign.Submit(c, a.Proposer, donation.Approval{ID: in.ID, Pinned: in.Pinned, Featured: in.Featured, Booking: approvals})
	return a.decided(c, &done, err)
}

type rejectRequest struct {
	campaignRequest
	Reason string `json:"reason" mod:"trim" validate:"required,max=500" doc:"Also for the organizer"`
}

func (a *Area) reject(c *api.Call, in rejectRequest) (decidedResponse, error) {
	reason, err := a.about(c, in.Reason, func(v *store.View) store.ID {
		found, _ := donation.Find(v, c.Actor(), in.ID)
		return found.Organizer
	})
	if err != nil {
		return decidedResponse{}, err
	}
	done, err := donation.RejectCampaign.Submit(c, a.Proposer, donation.Refusal{ID: in.ID, Reason: reason})
	return a.decided(c, &done, err)
}

// about encrypts a text under the key of the user whom it is about.
func (a *Area) about(c *api.Call, text string, whom func(v *store.View) store.ID) (sealed string, err error) {
	err = c.Read(func(v *store.View) error {
		key, err := a.Personal.Find(v, whom(v))
		if err == nil {
			sealed = key.Seal(text)
		}
		return err
	})
	return sealed, err
}

func (a *Area) close(c *api.Call, in campaignRequest) (decidedResponse, error) {
	done, err := donation.CloseCampaign.Submit(c, a.Proposer, donation.Subject{ID: in.ID})
	return a.decided(c, &done, err)
}

type disburseRequest struct {
	campaignRequest
	wire.Amount
	wire.Memo
}

type disburseResponse struct {
	OK              bool          `json:"ok"`
	TransactionID   string        `json:"transactionId" doc:"As the organizer knows it"`
	LedgerEntryID   string        `json:"ledgerEntryId"`
	TreasuryBalance ledger.Amount `json:"treasuryBalance" doc:"Minor units that are left"`
}

func (a *Area) disburse(c *api.Call, in disburseRequest) (disburseResponse, error) {
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return disburseResponse{}, err
	}
	done, err := donation.DisburseCampaign.Submit(c, a.Proposer, donation.Disbursement{
		ID: in.ID, Amount: ledger.Amount(in.Minor()), Currency: in.Currency(), Memo: key.Seal(in.Memo.Text()), Booking: others,
	})
	return disburseResponse{true, done.Moved.In, done.Moved.Entry, done.Left}, wire.Money(err)
}
