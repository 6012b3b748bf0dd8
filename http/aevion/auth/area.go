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
		Name: "auth", Prefix: "/api/auth", Tag: "Auth", Codes: codes, Routes: routes, NoKeys: true,
		Rejections: fsm.Rejections{identity.ErrAuthRequired},
	}
}

var codes = api.Codes{
	"email_already_exists": {Status: http.StatusConflict, Message: "An account with this e-mail exists already."},
	"invalid_credentials":  {Status: http.StatusUnauthorized, Message: "E-mail or password is wrong."},
	"code_required":        {Status: http.StatusUnauthorized, Code: api.CodeWeakSession, Message: "Send a code of the second factor that was not used yet."},
	"second_factor_active": {Status: http.StatusConflict, Message: "There is a second factor already; remove it first."},
	"wrong_code":           {Status: http.StatusBadRequest, Code: api.CodeValidation, Message: "The request is not valid."},
	"wrong_token":          {Status: http.StatusBadRequest, Code: api.CodeValidation, Message: "The request is not valid."},
	"account_suspended":    {Status: http.StatusForbidden, Message: "The account is suspended; contact support."},
	"registration_closed":  {Status: http.StatusForbidden, Message: "This service opens no accounts on request."},
	"session_not_found":    {Status: http.StatusNotFound, Code: "not_found", Message: "There is no such open session."},
}
