package auth

import (
	"net/http"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/api/secret"
	"coffer/http/virtuoz/wire"
)

const serviceKey = "VIRTUOZ_SERVICE_KEY"

// machineScheme knows the signer and scanner by the service key, or by either of two while it is changed.
func (a *area) machineScheme() api.Scheme {
	list := a.Secret(serviceKey)
	if list == "" && a.MakeSecret != nil {
		list = a.MakeSecret(serviceKey)
	}
	keys := strings.Split(list, ",")
	identify := func(r *http.Request) (fsm.Actor, error) {
		token, _ := auth.Bearer(r)
		switch {
		case token != "" && slices.ContainsFunc(keys, func(key string) bool { return secret.Equal(token, strings.TrimSpace(key)) }):
			return custody.Machine, nil
		case r.URL.Path == wire.Prefix+wire.IngestPath && a.isPerson(r):
			return fsm.Actor{}, api.ProblemOf(identity.ErrForbidden, false)
		}
		return fsm.Actor{}, api.ErrNoCredential
	}
	return api.Scheme{Name: wire.MachineScheme, Identify: identify, BearerFormat: "key", Description: "The " + serviceKey + " of the machine that watches and signs on the chains."}
}

func (a *area) isPerson(r *http.Request) bool {
	_, header := a.byHeader(r)
	_, cookie := a.byCookie(r)
	return header == nil || cookie == nil
}
