package auth

import (
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/http/api"
	"coffer/http/api/secret"
)

// Operators are the people who run one platform, each with a fixed token of their own.
type Operators struct {
	header, platform string
	tokens           func() map[string]string // by name; hidden from fmt and encoders
}

var operatorName = regexp.MustCompile(`^[a-z0-9._-]{1,40}$`)

// NewOperators reads a list such as "ana:TOKEN,ben:TOKEN". A token without a name is that
// of "operator". An error never holds a token.
func NewOperators(header, platform, list string) (*Operators, error) {
	tokens := map[string]string{}
	for i, item := range strings.FieldsFunc(list, func(c rune) bool { return c == ',' }) {
		name, token, named := strings.Cut(strings.TrimSpace(item), ":")
		if !named {
			name, token = "operator", name
		}
		name = strings.ToLower(name)
		switch {
		case !operatorName.MatchString(name) || len(token) < MinSecret:
			return nil, fmt.Errorf("item %d must be NAME:TOKEN, with a token of at least %d characters", i+1, MinSecret)
		case tokens[name] != "" || slices.Contains(slices.Collect(maps.Values(tokens)), token):
			return nil, fmt.Errorf("item %d repeats the name or the token of an earlier item; give each person their own", i+1)
		}
		tokens[name] = token
	}
	return &Operators{header, platform, func() map[string]string { return tokens }}, nil
}

// Identify is the operator of a token (api.Scheme); each is compared in constant time.
// Where nobody has one, the routes of operators do not exist.
func (o *Operators) Identify(r *http.Request) (who fsm.Actor, err error) {
	if len(o.tokens()) == 0 {
		return who, &api.Problem{Kind: fsm.NotFound, Code: api.CodeNotFound}
	}
	sent, _ := single(r, o.header)
	err = api.ErrNoCredential
	for name, token := range o.tokens() {
		if secret.Equal(sent, token) {
			who, err = fsm.Actor{Kind: fsm.Operator, ID: name, From: name + "@" + o.platform, Tenant: o.platform}, nil
		}
	}
	return who, err
}

// Scheme describes the tokens under a name of the surface.
func (o *Operators) Scheme(name string) api.Scheme {
	return api.Scheme{Name: name, Identify: o.Identify, Header: o.header, Description: "Token of one operator."}
}
