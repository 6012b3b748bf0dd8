package qash

import (
	"net/http"

	"coffer/http/api"
)

// Trial reads as a partner.
var Trial = api.Trial{Surface: "qash", Walks: []api.Walk{{
	Module: "qash", Health: "/api/v1/qash/health", Locked: "/api/v1/partner/users", Credential: []string{"KEY", "SECRET"},
	Prepare: func(r *http.Request, kept func(string) string) (api.Decoder, error) {
		r.Header.Set("X-Api-Key", kept("KEY"))
		r.Header.Set("X-Api-Secret", kept("SECRET"))
		return nil, nil
	},
	Checks: []api.Check{
		{Want: "success=true", Step: api.Step{Say: "read the settlement balances", Method: "GET", Path: "/api/v1/partner/settlement"}},
		{Want: "success=true", Step: api.Step{Say: "list users", Method: "GET", Path: "/api/v1/partner/users?limit=1"}},
	},
}}}
