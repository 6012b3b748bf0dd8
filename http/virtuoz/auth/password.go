package auth

import (
	"net/http"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/member"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/api/secret"
	"coffer/http/virtuoz/wire"
)

func (a *area) passwordRoutes() []api.Route {
	return []api.Route{
		api.Post("/auth/password/forgot", a.forgot, api.Spec{
			Summary: "Mail a code to someone who lost the password", Description: "The answer is the same for every address. The code holds for 30 minutes.",
			Auth: api.Public, Rate: api.RateStrict, Status: http.StatusAccepted, NoDryRun: true,
		}),
		guarded("/auth/password/reset", a.reset, api.Spec{
			Summary: "Set a new password with the mailed code", Description: "All sessions end, the e-mail is confirmed, and MFA stays on unless the e-mail was never confirmed before.",
			Auth: api.Public, Status: http.StatusNoContent, Rejections: member.ResetPassword.Rejects.And(identity.ReplacePassword.Rejects...),
		}),
		guarded("/auth/password/change", a.change, api.Spec{
			Summary: "Change one's password; other sessions end", Auth: wire.User, Status: http.StatusNoContent, Rejections: identity.SetPassword.Rejects,
		}),
	}
}

// guessable also knows how people stretch a common password to twelve characters.
func guessable(field, password, address string) *api.Violation {
	if reason := secret.Guessable(password, address); reason != "" {
		return &api.Violation{Field: field, Reason: reason}
	}
	stem := strings.TrimRight(password, "0123456789")
	if half := password[:len(password)/2]; half+half == password {
		stem = half
	}
	if secret.Guessable(stem, address) != "" {
		return &api.Violation{Field: field, Reason: "must not be a common password, even repeated or padded with digits"}
	}
	return nil
}

type forgotRequest struct {
	Email string `json:"email" validate:"required,mail" mod:"mail"`
}

// forgot answers who asks too often like everybody, but mails nothing.
func (a *area) forgot(c *api.Call, in forgotRequest) (api.Empty, error) {
	err := a.door.Request(c, identity.PasswordCode, in.Email)
	if identity.ErrTooManyGuesses.Is(err) {
		err = nil
	}
	return api.Empty{}, err
}

type resetRequest struct {
	Email string `json:"email" validate:"required,mail" mod:"mail"`
	Code  string `json:"code" validate:"required,max=200" mod:"trim" doc:"The six digits of the latest mail; it dies after 5 wrong tries. Or what coffer user reset-password prints"`
	New   string `json:"new_password" validate:"required,min=12,max=128" mod:"nfkc" doc:"Neither a common one nor the e-mail"`
}

// Check refuses a password that is easy to guess, before the code is used up.
func (r *resetRequest) Check() *api.Violation { return guessable("new_password", r.New, r.Email) }

// reset hashes first, so that neither its time nor a full queue tells a right code.
func (a *area) reset(c *api.Call, in resetRequest) (api.Empty, error) {
	hash, err := a.door.Hash(c, in.New)
	if err != nil {
		return api.Empty{}, err
	}
	if len(in.Code) > longestTyped {
		return api.Empty{}, a.resetByToken(c, in, hash)
	}
	recovery, err := a.door.Mailed(c, identity.PasswordCode, in.Email, in.Code)
	if err == nil {
		recovery.Hash = hash
		_, err = member.ResetPassword.Submit(c, a.Proposer, recovery)
	}
	return api.Empty{}, err
}

// longestTyped parts the codes of mails from the tokens of operators.
const longestTyped = 64

// resetByToken is the way back in for whom no mail reaches.
func (a *area) resetByToken(c *api.Call, in resetRequest, hash string) error {
	reset, err := a.door.Reset(c, in.Email, in.Code, "")
	if err == nil {
		reset.Hash = hash
		_, err = identity.ReplacePassword.Submit(c, a.Proposer, reset)
	}
	return err
}

type changeRequest struct {
	Password string `json:"password" validate:"required,max=200" mod:"nfkc"`
	New      string `json:"new_password" validate:"required,min=12,max=128" mod:"nfkc" doc:"Neither a common one nor the e-mail"`
}

func (a *area) change(c *api.Call, in changeRequest) (out api.Empty, err error) {
	address, err := a.address(c)
	if err != nil {
		return out, err
	}
	if wrong := guessable("new_password", in.New, address); wrong != nil {
		return out, api.Violated(wrong)
	}
	proof, err := a.door.Prove(c, auth.Try{Password: in.Password, Action: "password.change.failed"})
	if err != nil {
		return out, err
	}
	hash, err := a.door.Hash(c, in.New)
	if err == nil {
		_, err = identity.SetPassword.Submit(c, a.Proposer, identity.ChangePassword{Version: proof.Version, Hash: hash, Attempt: proof.Attempt})
	}
	return out, err
}
