package accounts

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/mypayverse/wire"
	"coffer/store"
)

func (a *area) loginRoutes() []api.Route {
	return []api.Route{
		api.Recognise(api.Post("/login", a.login, api.Spec{
			Summary: "Exchange e-mail and password for a token", Auth: api.Public, Shared: true, NoDryRun: true,
			Rejections: fsm.Rejections{identity.ErrBadCredentials, identity.ErrCodeRequired, identity.ErrUnverified, identity.ErrSuspended},
		}), a.recognise),
		api.Post("/sign-out", a.signOut, api.Spec{Summary: "End the session of a person's token", Auth: wire.Bearer, Unknown: api.AcceptUnknown}),
	}
}

type loginRequest struct {
	addressed
	Password string `json:"password" validate:"required,max=200" mod:"nfkc" code:"required=fields_required"`
	Code     string `json:"code,omitempty" validate:"max=64" mod:"trim" doc:"Six digits of the second factor, or a recovery code"`
}

// investor has the figures of a product that was withdrawn: they are 0.
type investor struct {
	ID         string `json:"id"`
	Email      string `json:"email"`
	Balance    int    `json:"balance"`
	Invested   int    `json:"invested"`
	MonthlyROI int    `json:"monthlyROI"`
}

type loggedIn struct {
	Message string   `json:"message"`
	Token   string   `json:"token"`
	User    investor `json:"user"`
}

func (a *area) login(c *api.Call, in loginRequest) (loggedIn, error) {
	proof, err := a.door.Prove(c, auth.Try{Address: in.Email, Password: in.Password, Code: in.Code, Action: "login.failed"})
	if err != nil {
		return loggedIn{}, err
	}
	done, err := identity.StartVerified.Submit(c, a.Proposer, identity.Login{User: proof.User, Version: proof.Version, Attempt: proof.Attempt, Code: proof.Code})
	if err != nil {
		return loggedIn{}, err
	}
	token, err := a.token(done, in.Email)
	return loggedIn{"Login successful", token, investor{ID: wire.ID(done.User.ID), Email: in.Email}}, err
}

// recognise hashes nothing for an unknown address, so logins of other surfaces cost no more.
// The time tells only what resend-otp tells everybody.
func (a *area) recognise(c *api.Call, in loginRequest) (api.Fit, error) {
	known := false
	err := a.look(c, in.Email, func(_ *store.View, u identity.User) error {
		known = u.ID != ""
		return nil
	})
	if err != nil || !known {
		return api.Absent, err
	}
	fit, err := a.door.Recognise(c, in.Email, in.Password)
	return max(fit, api.Known), err // who has to wait hears so in our words
}

func (a *area) signOut(c *api.Call, _ api.Empty) (message, error) {
	_, err := identity.RevokeSession.Submit(c, a.Proposer, identity.EndSession{Session: store.ID(c.Actor().Session), Action: "logout"})
	return message{"Signed out"}, err
}
