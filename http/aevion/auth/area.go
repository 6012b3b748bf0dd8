// Package auth is the identity area of the AEVION surface: accounts, logins,
// sessions and their audit trail, below /api/auth.
package auth

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/auth"
)

// Area answers /api/auth.
type Area struct {
	api.Services
	tokens *auth.Tokens
	door   *auth.Door
	pii    wire.PIISalt
}

// New makes the area. Tokens are those of all areas.
func New(s api.Services, tokens *auth.Tokens) api.Area {
	a := &Area{s, tokens, auth.NewDoor(s), wire.NewPIISalt(s)}
	routes := a.accountRoutes()
	routes = append(routes, a.passwordRoutes()...)
	routes = append(routes, a.addressRoutes()...)
	routes = append(routes, a.door.FactorRoutes("/mfa", "AEVION", api.Bearer)...)
	routes = append(routes, a.sessionRoutes()...)
	routes = append(routes, healthRoutes()...)
	return api.Area{
		Name: "auth", Prefix: "/api/auth", Tag: "Auth", Codes: codes, Routes: api.IgnoringUnknown(routes), NoKeys: true,
		Rejections: fsm.Rejections{identity.ErrAuthRequired},
	}
}

var codes = api.Codes{
	"email_already_exists": {Status: http.StatusConflict, Message: "An account with this e-mail address already exists. Sign in, or reset the password."},
	"invalid_credentials":  {Status: http.StatusUnauthorized, Message: "E-mail or password is wrong."},
	"code_required":        {Status: http.StatusUnauthorized, Code: api.CodeWeakSession, Message: "Send a new code from your authenticator app, or a recovery code. Each code works only once."},
	"second_factor_active": {Status: http.StatusConflict, Message: "The account already has a second factor. Remove it before you add another."},
	"wrong_code":           {Status: http.StatusBadRequest, Code: api.CodeValidation, Message: "The code is not valid. Send the current code from your authenticator app."},
	"wrong_token":          {Status: http.StatusBadRequest, Code: api.CodeValidation, Message: "The token is wrong, already used or expired. Request a new link."},
	"account_suspended":    {Status: http.StatusForbidden, Message: "The account is suspended; contact support."},
	"registration_closed":  {Status: http.StatusForbidden, Message: "Registration is closed. Ask an administrator for an account."},
	"session_not_found":    {Status: http.StatusNotFound, Code: "not_found", Message: "This session does not exist or has already ended."},
}
