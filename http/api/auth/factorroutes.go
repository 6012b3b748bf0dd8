package auth

import (
	"net/http"
	"net/url"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/secret"
)

// factors serves the routes of FactorRoutes.
type factors struct {
	*Door
	issuer string
}

// FactorRoutes are the routes below a path with which users set up and remove their second
// factor. Authenticator apps list the account under the issuer.
func (d *Door) FactorRoutes(path, issuer string, credential api.Auth) []api.Route {
	a := factors{d, issuer}
	return []api.Route{
		api.Post(path, a.offerFactor, api.Spec{
			Summary: "Draw the secret of a second factor, which is not in force yet", Auth: credential, Rate: api.RateStrict, Status: http.StatusCreated, NoDryRun: true,
			Rejections: identity.OfferFactor.Rejects,
		}),
		api.Post(path+"/confirm", a.confirmFactor, api.Spec{
			Summary: "Put the second factor in force by its first code", Description: "Recovery codes are shown once. Each opens the account once without the app.",
			Auth: credential, Rate: api.RateStrict, NoDryRun: true, Rejections: fsm.Rejections{identity.ErrAuthRequired, identity.ErrTooManyGuesses},
		}),
		api.Delete(path, a.removeFactor, api.Spec{
			Summary: "Remove the second factor", Auth: credential, Rate: api.RateStrict, NoDryRun: true,
			// A wrong code is answered like a wrong password.
			Rejections: identity.SetPassword.Rejects,
		}),
	}
}

type factorRequest struct {
	Password string `json:"password" validate:"required,max=200" mod:"nfkc"`
}

type factorResponse struct {
	Secret string `json:"secret"`
	URL    string `json:"otpauthUrl" doc:"For the QR code that apps read"`
}

func (a factors) offerFactor(c *api.Call, in factorRequest) (factorResponse, error) {
	proof, err := a.Prove(c, Try{Password: in.Password, Action: "mfa.offer.failed"})
	if err != nil {
		return factorResponse{}, err
	}
	drawn := secret.NewAppSecret()
	_, err = identity.OfferFactor.Submit(c, a.services.Proposer, identity.NewFactor{Version: proof.Version, Attempt: proof.Attempt, Secret: proof.Key.Seal(drawn)})
	return factorResponse{Secret: drawn, URL: AppURL(a.issuer, c.Actor().Email, drawn)}, err
}

// AppURL is what apps read from a QR code.
func AppURL(issuer, account, secret string) string {
	u := url.URL{Scheme: "otpauth", Host: "totp", Path: "/" + issuer + ":" + account, RawQuery: url.Values{"secret": {secret}, "issuer": {issuer}}.Encode()}
	return u.String()
}

type confirmRequest struct {
	Code string `json:"code" validate:"required,max=20" mod:"trim"`
}

type confirmResponse struct {
	Enabled  bool     `json:"enabled"`
	Recovery []string `json:"recoveryCodes" validate:"min=10,max=10"`
}

func (a factors) confirmFactor(c *api.Call, in confirmRequest) (confirmResponse, error) {
	confirmation, recovery, err := a.Confirm(c, in.Code)
	if err == nil {
		_, err = identity.ConfirmFactor.Submit(c, a.services.Proposer, confirmation)
	}
	if identity.ErrWrongCode.Is(err) {
		err = api.Invalid("code", "must be the code that the authenticator app shows now for the latest secret")
	}
	return confirmResponse{Enabled: true, Recovery: recovery}, err
}

type removeRequest struct {
	Password string `json:"password" validate:"required,max=200" mod:"nfkc"`
	Code     string `json:"code" validate:"required,max=20" mod:"trim"`
}

type removeResponse struct {
	Enabled bool `json:"enabled"`
}

func (a factors) removeFactor(c *api.Call, in removeRequest) (removeResponse, error) {
	proof, err := a.Prove(c, Try{Password: in.Password, Code: in.Code, Action: "mfa.disable.failed"})
	if err == nil {
		_, err = identity.RemoveFactor.Submit(c, a.services.Proposer, identity.Delete{Version: proof.Version, Attempt: proof.Attempt, Code: proof.Code})
	}
	if identity.ErrCodeRequired.Is(err) {
		err = identity.ErrBadCredentials
	}
	return removeResponse{}, err
}
