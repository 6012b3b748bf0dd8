package auth

import (
	"cmp"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/member"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/api/secret"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

func (a *area) factorRoutes() []api.Route {
	return []api.Route{
		guarded("/auth/mfa/enroll", a.enrol, api.Spec{
			Summary: "Begin to set TOTP up", Description: "It is on once auth/mfa/verify has taken a code, within 10 minutes.",
			Auth: wire.User, Status: http.StatusCreated, Rejections: member.EnrolFactor.Rejects,
		}),
		guarded("/auth/mfa/verify", a.verify, api.Spec{
			Summary:     "Check a code of the second factor",
			Description: "With a challenge token it finishes a login. After enroll it switches MFA on and ends other sessions. Else it renews the second factor.",
			Auth:        wire.User.OrNobody(), Rejections: member.ShowCode.Rejects.And(member.FinishLogin.Rejects...),
		}),
		guarded("/auth/mfa/disable", a.disable, api.Spec{
			Summary: "Remove TOTP from the account", Auth: wire.User, Rejections: member.DisableFactor.Rejects,
		}),
	}
}

type enrolRequest struct {
	Password string `json:"password" validate:"required,max=200" mod:"nfkc"`
}

type enrolment struct {
	Secret    string   `json:"secret" doc:"160 bits in base32"`
	URI       string   `json:"otpauth_uri"`
	ExpiresAt api.Time `json:"expires_at"`
}

// issuer is how apps call this service.
const issuer = "VirtuOZ"

func (a *area) enrol(c *api.Call, in enrolRequest) (enrolment, error) {
	address, err := a.address(c)
	if err != nil {
		return enrolment{}, err
	}
	proof, err := a.door.Prove(c, auth.Try{Password: in.Password, Action: "mfa.offer.failed"})
	if err != nil {
		return enrolment{}, err
	}
	drawn := secret.NewAppSecret()
	offer, err := member.EnrolFactor.Submit(c, a.Proposer, identity.NewFactor{Version: proof.Version, Attempt: proof.Attempt, Secret: proof.Key.Seal(drawn)})
	return enrolment{Secret: drawn, URI: auth.AppURL(issuer, address, drawn), ExpiresAt: api.Time(offer.Until)}, err
}

type factorCode struct {
	Code     string `json:"code,omitempty" validate:"max=64" mod:"trim" doc:"Six digits of the app; each works once"`
	Recovery string `json:"recovery_code,omitempty" validate:"max=64" mod:"trim" doc:"In place of code"`
}

func (f *factorCode) text() string { return cmp.Or(f.Code, f.Recovery) }

// Check wants exactly one code.
func (f *factorCode) Check() *api.Violation {
	if f.text() == "" {
		return &api.Violation{Field: "code", Reason: "is required unless recovery_code is sent"}
	}
	return oneCode(f.Code, f.Recovery)
}

func oneCode(code, recovery string) *api.Violation {
	if code != "" && recovery != "" {
		return &api.Violation{Field: "recovery_code", Reason: "must not be sent together with another code"}
	}
	return nil
}

type verifyRequest struct {
	factorCode
	Challenge string `json:"challenge_token,omitempty" validate:"max=4096" doc:"Of a login; it dies after 5 wrong codes"`
}

type verified struct {
	tokens
	Recovery *[]string `json:"recovery_codes" doc:"Ten, when MFA has been switched on. Each works once"`
}

func (a *area) verify(c *api.Call, in verifyRequest) (out verified, err error) {
	if in.Challenge != "" {
		out.tokens, err = a.finishLogin(c, in)
		return out, err
	}
	if c.Actor().Kind != fsm.User {
		return out, a.whyNobody(c)
	}
	shown, recovery, err := a.door.Show(c, in.text())
	if err != nil {
		return out, err
	}
	if recovery != nil {
		out.Recovery = &recovery
	}
	out.tokens, err = signIn(a, c, store.ID(c.Actor().ID), member.ShowCode, shown)
	return out, err
}

func (a *area) finishLogin(c *api.Call, in verifyRequest) (tokens, error) {
	c.AsNobody() // a browser still sends the cookie of a session that has ended
	user, nonce, err := a.readTicket(c, auth.Challenge, in.Challenge)
	if err != nil {
		return tokens{}, err
	}
	answer, err := a.door.Answer(c, user, int64(nonce), in.text())
	if err != nil {
		return tokens{}, err
	}
	return signIn(a, c, user, member.FinishLogin, answer)
}

type disableRequest struct {
	enrolRequest
	factorCode
}

type disabled struct {
	Enabled bool `json:"mfa_enabled"`
}

func (a *area) disable(c *api.Call, in disableRequest) (disabled, error) {
	proof, err := a.door.Prove(c, auth.Try{Password: in.Password, Code: in.text(), Action: "mfa.disable.failed"})
	if err == nil {
		_, err = member.DisableFactor.Submit(c, a.Proposer, identity.Delete{Version: proof.Version, Attempt: proof.Attempt, Code: proof.Code})
	}
	return disabled{}, err
}
