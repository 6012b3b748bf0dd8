package kyc

import (
	"cmp"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// Entry is a case as the queue shows it.
type Entry struct {
	User        store.ID `json:"user_id"`
	Email       *string  `json:"email" doc:"null once the account is closed"`
	FullName    string   `json:"full_name"`
	Country     string   `json:"country"`
	Status      string   `json:"status" validate:"oneof=pending approved rejected info_requested expired"`
	SubmittedAt api.Time `json:"submitted_at"`
}

// ShowEntry shows a case as the queue does.
func ShowEntry(v *store.View, people *personal.Reader, k kyc.Case) Entry {
	u, _ := identity.Active(v, k.Tenant, k.User)
	return Entry{
		User: k.User, Email: wire.Text(people.Text(u.Address)), FullName: people.Text(k.FullName),
		Country: personal.Value[details](people, k.Details).Country, Status: k.Status.Word(), SubmittedAt: api.Time(k.SubmittedAt),
	}
}

type queueQuery struct {
	Status string `query:"status" validate:"omitempty,oneof=pending approved rejected info_requested expired" doc:"pending by default"`
	wire.Page
}

func (q queueQuery) status() kyc.Status {
	switch q.Status {
	case "":
		return kyc.Pending
	case kyc.Verified.Word():
		return kyc.Verified
	}
	return kyc.Status(q.Status)
}

func (a area) queue(c *api.Call, in queueQuery) (out wire.List[Entry], err error) {
	err = c.Read(func(v *store.View) error {
		people := a.Personal.In(v)
		out = wire.ListOf(kyc.Applications(v, identity.VirtuOZ, in.status(), in.Cursor.Store()), in.Page, func(k kyc.Case) Entry {
			return ShowEntry(v, people, k)
		})
		return nil
	})
	return out, err
}

var decisions = map[string]kyc.Status{"approve": kyc.Verified, "reject": kyc.Rejected, "request_info": kyc.InfoRequested}

type decisionRequest struct {
	caseRequest
	Decision  string   `json:"decision" validate:"required,oneof=approve reject request_info"`
	Note      string   `json:"note" mod:"trim" validate:"max=4000" doc:"The customer reads it; optional with approve"`
	ExpiresAt api.Time `json:"expires_at" doc:"Of an approval; in two years by default, and never after the end of the document"`
}

// Check makes sure that a customer who is turned down learns why.
func (r *decisionRequest) Check() *api.Violation {
	if r.Note == "" && decisions[r.Decision] != kyc.Verified {
		return &api.Violation{Field: "note", Reason: "is required"}
	}
	return nil
}

type decided struct {
	User      store.ID  `json:"user_id"`
	Status    string    `json:"status" validate:"oneof=approved rejected info_requested"`
	ExpiresAt *api.Time `json:"expires_at"`
}

func (a area) decide(c *api.Call, in decisionRequest) (decided, error) {
	key, err := a.Personal.Of(c, in.User)
	if err != nil {
		return decided{}, err
	}
	until, err := a.term(c, &in)
	if err != nil {
		return decided{}, err
	}
	s, err := compliance.DecideKYC.Submit(c, a.Proposer, compliance.Decision{
		User: in.User, Status: decisions[in.Decision], Note: key.Seal(in.Note), Until: until,
	})
	return decided{in.User, s.Status.Word(), wire.Time(s.Until)}, err
}

// term ends an approval with its document at the latest. The log cannot read that date, so it is
// settled here. Zero leaves the term to the command.
func (a area) term(c *api.Call, in *decisionRequest) (until store.Time, err error) {
	until, now := in.ExpiresAt.Store(), store.TimeOf(c.Time())
	err = c.Read(func(v *store.View) error {
		k := kyc.Of(v, identity.VirtuOZ, in.User)
		if k.Status != kyc.Pending || decisions[in.Decision] != kyc.Verified {
			return nil
		}
		end, err := api.DocumentEnd("document.expires_on", personal.Value[details](a.Personal.In(v), k.Details).Document.ExpiresOn, now)
		if end != 0 && end < cmp.Or(until, compliance.TermFrom(now)) {
			until = end
		}
		return err
	})
	return until, err
}
