package contract

import (
	"encoding/base64"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"coffer/http/api"
	"coffer/http/api/clock/clocktest"
	"coffer/node"
)

// badCredentials are headers that open no door. The claims are those of a user
// who is signed in.
var badCredentials = map[string]func(t *testing.T, n *node.Node, who apiUser) string{
	"none":      func(*testing.T, *node.Node, apiUser) string { return "" },
	"malformed": func(*testing.T, *node.Node, apiUser) string { return "Bearer not.a.token" },
	"no scheme": func(_ *testing.T, _ *node.Node, who apiUser) string { return who.token },
	"basic":     func(*testing.T, *node.Node, apiUser) string { return "Basic YW5uOmFubg==" },
	"cut":       func(_ *testing.T, _ *node.Node, who apiUser) string { return "Bearer " + who.token[:len(who.token)-1] },
	"of another user": func(_ *testing.T, _ *node.Node, who apiUser) string {
		parts := strings.Split(who.token, ".")
		payload, _ := base64.RawURLEncoding.DecodeString(parts[1])
		parts[1] = base64.RawURLEncoding.EncodeToString([]byte(strings.Replace(string(payload), `"sub":"usr_`, `"sub":"usr_0`, 1)))
		return "Bearer " + strings.Join(parts, ".")
	},
	"expired": func(t *testing.T, n *node.Node, who apiUser) string {
		return forge(t, jwt.SigningMethodHS256, []byte(apiTokenKey), who, -time.Minute)
	},
	"alg none": func(t *testing.T, _ *node.Node, who apiUser) string {
		return forge(t, jwt.SigningMethodNone, jwt.UnsafeAllowNoneSignatureType, who, time.Hour)
	},
	"another algorithm": func(t *testing.T, n *node.Node, who apiUser) string {
		return forge(t, jwt.SigningMethodHS512, []byte(apiTokenKey), who, time.Hour)
	},
	"wrong key": func(t *testing.T, _ *node.Node, who apiUser) string {
		return forge(t, jwt.SigningMethodHS256, []byte(strings.Repeat("k", 64)), who, time.Hour)
	},
}

// forge signs the claims of a user in a way of its own.
func forge(t *testing.T, method jwt.SigningMethod, key any, who apiUser, life time.Duration) string {
	t.Helper()
	now := clocktest.Now()
	signed, err := jwt.NewWithClaims(method, jwt.MapClaims{
		"sub": who.id, "email": who.email, "role": "USER", "sid": who.session,
		"iat": now.Add(-time.Hour).Unix(), "exp": now.Add(life).Unix(),
	}).SignedString(key)
	if err != nil {
		t.Fatal(err)
	}
	return "Bearer " + signed
}

// walkCredentials tries every protected route without a good credential. None of it
// reaches the log, but for a revoked session, of which only the state knows.
func walkCredentials(t *testing.T, c *apiContract) {
	r := newRoad(t, c, startAPI(t, nil))
	ann, gone := signUp(t, r.node, "annette"), signUp(t, r.node, "gone")
	try := func(e *endpoint, authorization string) {
		if _, own := doors[e.surface.Name]; own || !e.protected() || authorization == "" && e.route.Spec.Auth.Optional() {
			return
		}
		request, body := r.request(e)
		for _, scheme := range e.surface.Schemes {
			request.Header.Del(scheme.Header)
		}
		request.Header.Del("Authorization")
		if authorization != "" {
			request.Header.Set("Authorization", authorization)
		}
		r.refused(e, request, body, e.route.Spec.Auth.Missing())
	}
	for name, spoil := range badCredentials {
		authorization := spoil(t, r.node, ann)
		for _, e := range c.reached() {
			appendsNothing(t, r.node, func() { try(e, authorization) })
		}
		if t.Failed() {
			t.Fatalf("with a token that is %s", name)
		}
	}
	logout, _ := http.NewRequest(http.MethodPost, r.node.URL()+"/api/auth/logout", nil)
	logout.Header.Set("Authorization", "Bearer "+gone.token)
	if response, answer := r.send(logout, ""); response == nil || response.StatusCode != http.StatusOK {
		t.Fatalf("logout answers %s", answer)
	}
	for _, e := range c.reached() {
		try(e, "Bearer "+gone.token)
		if own, ok := doors[e.surface.Name]; ok && e.protected() {
			own.walk(r, e)
		}
	}
	checkHealth(t, r.node)
}

// walkBodies sends every write with a body of another type, a body that is too
// large and an unclear switch, and every read with an unknown level.
func walkBodies(t *testing.T, c *apiContract) {
	r := newRoad(t, c, startAPI(t, nil))
	for _, e := range c.reached() {
		appendsNothing(t, r.node, func() {
			if !e.route.Writes() {
				for _, header := range [][2]string{{"Coffer-Consistency", "whenever"}, {"Coffer-Min-Index", "soon"}} {
					request, body := r.request(e)
					request.Header.Set(header[0], header[1])
					r.refused(e, request, body, api.CodeValidation)
				}
			}
			if !e.route.HasBody() {
				return
			}
			for _, media := range []string{"text/plain", "application/xml", "application/json; charset=latin1", "application/x-www-form-urlencoded", ""} {
				request, _ := r.request(e)
				request.Header.Set("Content-Type", media)
				if !e.route.Spec.RawBody {
					r.refused(e, request, `{}`, api.CodeMediaType)
				}
			}
			request, _ := r.request(e)
			request.Header.Set("Content-Type", "application/json")
			if len(e.route.Spec.Parts) > 0 {
				request.Header.Set("Content-Type", "multipart/form-data; boundary=x")
			}
			request.Header.Set("Expect", "100-continue") // or the answer may be lost: nobody reads the body
			r.refused(e, request, `{"a":"`+strings.Repeat("a", max(api.BodyLimit, e.route.Spec.BodyLimit))+`"}`, api.CodePayloadTooLarge)
			if !e.route.Writes() {
				return
			}
			request, body := r.request(e)
			request.URL.RawQuery = "dryRun=perhaps"
			r.refused(e, request, body, api.CodeValidation)
			if e.route.Spec.NoDryRun {
				request.URL.RawQuery = "dryRun=true"
				r.refused(e, request, body, api.CodeNoDryRun)
			}
		})
	}
}

// walkLimits lets every route be called once a minute.
func walkLimits(t *testing.T, c *apiContract) {
	r := newRoad(t, c, startAPI(t, withLimits("1", map[string]string{})))
	const attempts = 3 // two are enough, unless a new minute begins between them
	for _, e := range c.reached() {
		isHealth := e.route.Spec.Operation == api.HealthRoute().Spec.Operation && e.route.Spec.Rate == api.RatePublic
		if isHealth || e.ofLedgers() && !e.protected() || e.takesSnapshotToken() {
			useUpAllowance(r, e)
			continue
		}
		for range attempts {
			request, body := r.request(e)
			if e.route.Spec.Scope == "network" || c.good[e].user == machine { // only strangers are limited
				request.Header.Del("Authorization")
			}
			if e.ofLedgers() { // The limit is that of a key.
				request.Header.Set("Authorization", r.user(e.surface.Name, "shop.slow").Header.Get("Authorization"))
			}
			response, answer := r.send(request, body)
			if response == nil {
				return
			}
			checkLimitHeaders(t, e.String(), response)
			if response.StatusCode == http.StatusTooManyRequests {
				if !says(answer, e.refusal(api.CodeRateLimit)) {
					t.Errorf("%s answers %s", e, answer)
				}
				break
			}
		}
	}
}

// checkLimitHeaders wants the numbers of a limit of 1 on every answer.
func checkLimitHeaders(t *testing.T, operation string, response *http.Response) {
	t.Helper()
	number := func(name string) int64 {
		value, err := strconv.ParseInt(response.Header.Get(name), 10, 64)
		if err != nil {
			t.Errorf("%s answers %d with %s: %q", operation, response.StatusCode, name, response.Header.Get(name))
		}
		return value
	}
	reset, until := number("RateLimit-Reset"), number("X-RateLimit-Reset")
	onTime := until%60 == 0
	if date := clocktest.Now(); strings.HasPrefix(operation, mypayverse) {
		onTime = until > date.Add(-patience).Unix() && until <= date.Unix()+reset // a bucket knows no full minutes
	}
	right := number("RateLimit-Limit") == 1 && number("X-RateLimit-Limit") == 1 &&
		number("RateLimit-Remaining") == 0 && number("X-RateLimit-Remaining") == 0 &&
		response.Header.Get("RateLimit-Policy") == "1;w=60" &&
		reset >= 1 && reset <= 60 && onTime
	if response.StatusCode == http.StatusTooManyRequests {
		right = right && number("Retry-After") == reset
	}
	if !right {
		t.Errorf("%s answers %d with headers %v", operation, response.StatusCode, response.Header)
	}
}
