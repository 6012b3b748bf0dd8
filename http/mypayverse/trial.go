package mypayverse

import "coffer/http/api"

// Trial reads with a customer's key.
var Trial = api.Trial{Surface: "mypayverse", Walks: []api.Walk{{
	Module: "mypayverse", Health: "/api/v1/mypayverse/health", Locked: "/api/v1/customers", Credential: []string{"KEY"},
	Checks: []api.Check{
		{Want: "statusCode=200", Step: api.Step{Say: "read the customer", Method: "GET", Path: "/api/v1/customers", As: "KEY"}},
		{Want: "statusCode=200", Step: api.Step{Say: "list transactions", Method: "GET", Path: "/api/v1/assetsTransaction/transactions?limit=1", As: "KEY"}},
	},
}}}
