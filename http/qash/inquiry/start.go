package inquiry

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/qash/wire"
	"coffer/store"
)

func (a *area) startRoutes() []api.Route {
	return []api.Route{api.Post("/kyc", a.start, api.Spec{
		Summary: "Start the identity check of a user", Auth: wire.Partner, Rejections: fsm.Rejections{identity.ErrNoUser, kyc.ErrInProgress},
		Description: "Send the user to verificationUrl. In the sandbox the last name decides at once: " +
			"Fail fails, Review goes to manual_review, Upload waits for documents, any other is approved.",
		Unknown: api.IgnoreUnknown,
	})}
}

// Applicant is who the partner says that the user is. State holds it encrypted.
type Applicant struct {
	FirstName string `json:"firstName" mod:"trim" validate:"required,min=1,max=100"`
	LastName  string `json:"lastName" mod:"trim" validate:"required,min=1,max=100"`
	Email     string `json:"email" mod:"mail" validate:"required,mail"`
	Phone     string `json:"phone,omitempty" validate:"max=30"`
	BirthDate string `json:"birthDate,omitempty" validate:"omitempty,datetime=2006-01-02"`
}

type startRequest struct {
	User store.ID `json:"userId" validate:"required,max=100"`
	Applicant
}

type startResponse struct {
	Success bool     `json:"success"`
	URL     string   `json:"verificationUrl" doc:"Needs no login and lives 7 days: give it to the user only"`
	ID      store.ID `json:"inquiryId" doc:"As secret as the link while the status is created"`
}

func (a *area) start(c *api.Call, in startRequest) (startResponse, error) {
	var key *secret.Key
	err := c.Read(func(v *store.View) (err error) {
		u, _ := identity.Enrolled(v, c.Actor().Tenant, in.User) // the command refuses a stranger
		key, err = a.Personal.Find(v, u.ID)
		return err
	})
	if err != nil {
		return startResponse{}, err
	}
	k, err := kyc.OpenCase.Submit(c, a.Proposer, kyc.Open{
		User: in.User, FullName: key.Seal(in.FirstName + " " + in.LastName), Details: personal.SealValue(key, in.Applicant),
		Sandbox: sandboxVerdict(in.LastName),
	})
	return startResponse{true, a.Link(*a.origin(), "/verify/"+string(k.ID)), k.ID}, err
}

// sandboxVerdict is what becomes of an inquiry in a test installation.
func sandboxVerdict(lastName string) kyc.Status {
	switch lastName {
	case "Fail":
		return kyc.Rejected
	case "Review":
		return kyc.Pending
	case "Upload":
		return kyc.Created
	}
	return kyc.Verified
}
