package auth

import (
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/auth"
)

type loginRequest struct {
	Email    string `json:"email" validate:"required" mod:"mail"`
	Password string `json:"password" validate:"required,max=200" mod:"nfkc"`
	Code     string `json:"code,omitempty" validate:"max=20" mod:"trim" doc:"Six digits of the second factor, or a recovery code"`
}

// login proves the password here, at the door; the log opens the session if the
// credential is still the one proved.
func (a *Area) login(c *api.Call, in loginRequest) (loginResponse, error) {
	proof, err := a.door.Prove(c, auth.Try{Address: in.Email, Password: in.Password, Code: in.Code, Action: "login.failed"})
	if err != nil {
		return loginResponse{}, err
	}
	done, err := identity.StartSession.Submit(c, a.Proposer, identity.Login{User: proof.User, Version: proof.Version, Attempt: proof.Attempt, Code: proof.Code})
	if err != nil {
		return loginResponse{}, err
	}
	return a.loggedIn(done, proof.Key)
}

// recognise tells how well a login fits the users of this surface. Other surfaces
// have the same path.
func (a *Area) recognise(c *api.Call, in loginRequest) (api.Fit, error) {
	return a.door.Recognise(c, in.Email, in.Password)
}
