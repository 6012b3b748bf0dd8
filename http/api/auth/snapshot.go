package auth

import (
	"errors"
	"net/http"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/store"
)

// SnapshotTokenLifetime is how long a script can begin a download with one token.
const SnapshotTokenLifetime = time.Hour

// snapshotTicket names a user with a session of the console, and the second at which it ends.
const snapshotTicket Ticket = "st"

var errSnapshotToken = errors.New("the snapshot token is wrong or has expired")

// SnapshotToken lets a script download snapshots as an auditor who has signed in. It opens no other route.
func SnapshotToken(hashes *secret.Tokens, who fsm.Actor, now time.Time) string {
	return snapshotTicket.Sign(hashes, store.ID(who.ID+"~"+who.Session), uint64(now.Add(SnapshotTokenLifetime).Unix()))
}

// SnapshotScheme reads such tokens. Its route checks session and role in the state, so a token ends with either.
func SnapshotScheme(name string, hashes *secret.Tokens, now func() time.Time) api.Scheme {
	identify := func(r *http.Request) (fsm.Actor, error) {
		token, err := Bearer(r)
		if err != nil {
			return fsm.Actor{}, err
		}
		id, until, ok := snapshotTicket.Read(hashes, token)
		if !ok || uint64(now().Unix()) >= until {
			return fsm.Actor{}, errSnapshotToken
		}
		user, session, _ := strings.Cut(string(id), "~")
		return fsm.Actor{Kind: fsm.User, ID: user, Session: session, Tenant: identity.AEVION}, nil
	}
	return api.Scheme{Name: name, Identify: identify, BearerFormat: "st.…", Description: "An auditor gets it in the console, on the page Hash chain."}
}
