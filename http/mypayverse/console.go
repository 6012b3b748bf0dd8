package mypayverse

import (
	"coffer/http/api"
	"coffer/http/api/clock"
	"coffer/http/console"
	"coffer/http/mypayverse/staff"
	"coffer/http/mypayverse/wire"
	"coffer/http/service/evm"
)

// Console is that of the people of customers, apart from the appliance's. It is zero while
// a secret of the surface is missing.
func Console(s api.Services) console.Part {
	tokens, err := wire.NewTokensOn(clock.Of(s.Reader), s.Secret("AUTH_JWT_SECRET"))
	if err != nil || evm.Open(s) == nil {
		return console.Part{}
	}
	return staff.Part(tokens)
}
