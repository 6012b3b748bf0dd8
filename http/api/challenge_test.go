package api

import "testing"

func TestAChallengeNamesTheCredentialsOfItsRoute(t *testing.T) {
	token, key, cookie := Scheme{BearerFormat: "JWT"}, Scheme{Header: "X-Api-Key"}, Scheme{Cookie: "session"}
	const bearer, apiKey = `Bearer realm="shop"`, `ApiKey realm="shop", header="X-Api-Key"`
	for name, c := range map[string]struct {
		auth    Auth
		schemes []Scheme
		want    string
	}{
		"a token":                   {Bearer, []Scheme{token}, bearer},
		"a key in Authorization":    {Bearer, []Scheme{{Header: "Authorization"}}, bearer},
		"a key in its own header":   {Bearer, []Scheme{key}, apiKey},
		"a key with a user's token": {Bearer, []Scheme{{Header: "X-Api-Key", With: []Scheme{token}}}, apiKey + ", " + bearer},
		"two tokens or a cookie":    {Bearer, []Scheme{token, cookie, token}, bearer + `, Cookie realm="shop"`},
		"a login":                   {Public, []Scheme{token, key}, bearer},
	} {
		route := target{Route: Route{Spec: Spec{Auth: c.auth}}, schemes: c.schemes, area: &area{surface: &Surface{Name: "shop"}}}
		if got := route.challenges(); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
