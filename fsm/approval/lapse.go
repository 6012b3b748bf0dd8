package approval

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Lapse is the reason why a request cannot be approved because of a change in its author's status. It is empty while the
// request is valid. A lapsed request can still be rejected, and becomes valid again if the cause ends before the request
// expires.
type Lapse string

// The causes of a lapse.
const (
	AskerSuspended     Lapse = "suspended"
	AskerWithoutRole   Lapse = "role_lost"
	AskerWithoutFactor Lapse = "second_factor_lost"
	KeyRevoked         Lapse = "key_revoked"
)

// ErrLapsed refuses the approval of a lapsed request. Its detail "reason" is the Lapse.
var ErrLapsed = fsm.Reject(fsm.Forbidden, "requester_not_permitted")

// Err returns ErrLapsed with the reason as a detail, or nil if the request has not lapsed.
func (l Lapse) Err() error {
	if l == "" {
		return nil
	}
	return ErrLapsed.With(fsm.Text("reason", string(l)))
}

// LapseOf checks that the author of a request is not suspended, and still holds one of the given roles. If no roles are
// given, only a suspension matters. Nothing lapses if the author is an API key or a token.
func LapseOf(r store.Reader, asker store.ID, roles ...string) Lapse {
	if asker == "" || legacyNeverLapses(r) {
		return ""
	}
	u, isUser := identity.Get(r, identity.TenantOf(r, asker), asker)
	suffices := func(role string) bool { return slices.Contains(roles, role) }
	switch {
	case !isUser:
		return ""
	case u.PersonSuspended(r):
		return AskerSuspended
	case len(roles) > 0 && !slices.ContainsFunc(identity.RolesOf(r, u), suffices):
		return AskerWithoutRole
	}
	return ""
}

// Lapse returns the reason why the request can no longer be approved, if there is one. A user's action runs in the session
// in which the user requested it, so that session must still satisfy the second-factor requirement of the role.
func (w *Wish) Lapse(r store.Reader) Lapse {
	switch {
	case w.Tenant == "" || legacyNeverLapses(r):
		return ""
	case w.KeyOf != "":
		return w.lapseOfKey(r)
	case w.Operator: // only Qash's operators ask under a user's id, from the console
		return LapseOf(r, w.AskedBy, identity.QashOperator)
	}
	lapse := LapseOf(r, w.AskedBy, w.Act.Roles...)
	if lapse == "" && len(w.Act.Roles) > 0 && !identity.Strong(r, w.asker()) {
		return AskerWithoutFactor
	}
	return lapse
}

// lapseOfKey checks that the API key which has asked is not revoked, and that its tenant is not suspended.
func (w *Wish) lapseOfKey(r store.Reader) Lapse {
	key, isValid := identity.KeyOf(r, w.asker(), w.CreatedAt)
	switch {
	case isValid:
		return ""
	case key.ID != "":
		return AskerSuspended
	}
	return KeyRevoked
}
