package auth

import (
	"strconv"
	"strings"

	"coffer/fsm/identity"
	"coffer/http/api/secret"
	"coffer/store"
)

// Ticket is a kind of token that names a row and a number, signed. Nobody keeps one: state
// says whether the number still counts.
type Ticket string

// The kinds, with which their tokens begin.
const (
	Refresh   Ticket = "rt" // a session, and how often it has been refreshed
	Challenge Ticket = "ct" // a user, and the nonce of a login's challenge
)

// RefreshToken is the current one of a session.
func RefreshToken(hashes *secret.Tokens, s identity.Session) string {
	return Refresh.Sign(hashes, s.ID, s.Refreshes)
}

// Sign makes a token. The same facts give the same one, on every node.
func (t Ticket) Sign(hashes *secret.Tokens, id store.ID, number uint64) string {
	said := string(t) + "." + string(id) + "." + strconv.FormatUint(number, 36)
	return said + "." + hashes.Hash("ticket\n"+said)
}

// Read returns what a token of Sign names.
func (t Ticket) Read(hashes *secret.Tokens, token string) (id store.ID, number uint64, ok bool) {
	parts := strings.SplitN(token, ".", 4)
	if len(parts) < 4 {
		return "", 0, false
	}
	number, err := strconv.ParseUint(parts[2], 36, 64)
	if err != nil || !secret.Equal(token, t.Sign(hashes, store.ID(parts[1]), number)) {
		return "", 0, false
	}
	return store.ID(parts[1]), number, true
}
