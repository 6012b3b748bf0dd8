package auth

import (
	"unicode/utf8"

	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/api/secret"
)

func (a *Area) passwordRoutes() []api.Route {
	return []api.Route{
		api.Post("/password/change", a.changePassword, api.Spec{
			Summary: "Change the password; all other sessions end", Auth: api.Bearer, Rate: api.RateStrict, NoDryRun: true,
			Rejections: identity.SetPassword.Rejects,
		}),
		api.Post("/password/reset/request", a.requestReset, api.Spec{
			Summary: "Mail a link that replaces a forgotten password", Description: "The answer is the same for every address.",
			Auth: api.Public, Rate: api.RateStrict, NoDryRun: true, Rejections: identity.RequestLetter.Rejects,
		}),
		api.Post("/password/reset/complete", a.reset, api.Spec{
			Summary: "Replace a forgotten password; all sessions end", Auth: api.Public, Rate: api.RateStrict, NoDryRun: true,
			Rejections: identity.ReplacePassword.Rejects,
		}),
	}
}

type passwordRequest struct {
	Current string `json:"currentPassword" validate:"required,max=200" mod:"nfkc"`
	New     string `json:"newPassword" validate:"required,min=6,max=200" mod:"nfkc" doc:"At least 8 characters in production; neither common nor the address"`
}

type passwordResponse struct {
	Changed bool `json:"changed"`
}

func (a *Area) changePassword(c *api.Call, in passwordRequest) (passwordResponse, error) {
	if err := a.checkPassword("newPassword", in.New, c.Actor().Email); err != nil {
		return passwordResponse{}, err
	}
	proof, err := a.door.Prove(c, auth.Try{Password: in.Current, Action: "password.change.failed"})
	if err != nil {
		return passwordResponse{}, err
	}
	hash, err := a.door.Hash(c, in.New)
	if err != nil {
		return passwordResponse{}, err
	}
	_, err = identity.SetPassword.Submit(c, a.Proposer, identity.ChangePassword{Version: proof.Version, Hash: hash, Attempt: proof.Attempt})
	return passwordResponse{Changed: true}, err
}

type resetLinkRequest struct {
	Email string `json:"email" validate:"required,mail" mod:"mail"`
}

func (a *Area) requestReset(c *api.Call, in resetLinkRequest) (okResponse, error) {
	err := a.door.Request(c, identity.ResetPassword, in.Email)
	a.mailed(c)
	return okResponse{OK: true}, err
}

type resetRequest struct {
	Email string `json:"email" validate:"required,mail" mod:"mail"`
	Token string `json:"token" validate:"required,max=200" mod:"trim"`
	New   string `json:"newPassword" validate:"required,min=6,max=200" mod:"nfkc" doc:"At least 8 characters in production; neither common nor the address"`
	Code  string `json:"code,omitempty" validate:"max=20" mod:"trim" doc:"Needed with a second factor"`
}

type resetResponse struct {
	Reset bool `json:"reset"`
}

func (a *Area) reset(c *api.Call, in resetRequest) (resetResponse, error) {
	if err := a.checkPassword("newPassword", in.New, in.Email); err != nil {
		return resetResponse{}, err
	}
	reset, err := a.door.Reset(c, in.Email, in.Token, in.Code)
	if err == nil {
		reset.Hash, err = a.door.Hash(c, in.New)
	}
	if err == nil {
		_, err = identity.ReplacePassword.Submit(c, a.Proposer, reset)
	}
	return resetResponse{Reset: true}, tokenProblem(err)
}

// tokenProblem names the member that holds a wrong token.
func tokenProblem(err error) error {
	if identity.ErrWrongToken.Is(err) {
		return api.Invalid("token", "must come from a link that is unused and has not expired")
	}
	return err
}

// leastInProduction is how many characters a new password has there; the schema
// states the fewer ones of development.
const leastInProduction = 8

// checkPassword refuses a new password that is short or easy to guess.
func (a *Area) checkPassword(member, password, address string) error {
	if a.Production && utf8.RuneCountInString(password) < leastInProduction {
		return api.Invalid(member, "must be at least 8 characters")
	}
	if reason := secret.Guessable(password, address); reason != "" {
		return api.Invalid(member, reason)
	}
	return nil
}
