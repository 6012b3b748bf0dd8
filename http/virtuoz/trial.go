package virtuoz

import "coffer/http/api"

const trialCustomer = "VIRTUOZ"

// Trial reads as a customer whom the operator lends. It registers nobody, since a customer cannot close their account.
var Trial = api.Trial{
	Surface: "virtuoz",
	Login:   api.Step{Say: "sign in", Method: "POST", Path: "/api/v1/auth/login", Body: `{"email":"$EMAIL","password":"$PASSWORD"}`, Member: "access_token"},
	Logout:  api.Step{Say: "sign out", Method: "POST", Path: "/api/v1/auth/logout"},
	Staff:   []string{trialCustomer},
	Walks: []api.Walk{{Module: "virtuoz", Health: "/api/v1/status", Locked: "/api/v1/me", Checks: []api.Check{
		{Step: api.Step{Say: "list help articles", Method: "GET", Path: "/api/v1/cms/help?limit=1"}},
		{Step: api.Step{Say: "read the profile", Method: "GET", Path: "/api/v1/me", As: trialCustomer}},
		{Step: api.Step{Say: "read the balances", Method: "GET", Path: "/api/v1/wallet/balances", As: trialCustomer}},
		{Step: api.Step{Say: "list the activity", Method: "GET", Path: "/api/v1/wallet/activity?limit=1", As: trialCustomer}},
	}}},
}
