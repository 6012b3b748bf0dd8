package chainlog

import (
	"net/http"
	"strings"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/store"
)

// ErrUnpublished answers a stranger who asks for a hash or the length of a chain that is not public.
var ErrUnpublished = fsm.Reject(fsm.Forbidden, "chain_private")

// SeesChain reports whether the caller may learn the length and the hashes of the hash chain.
func SeesChain(c *api.Call, v *store.View) bool {
	return settings.ChainIsPublic(v) || c.Presented(v).Kind != fsm.Anonymous
}

// Read is Call.Read for those who pass SeesChain. All others get ErrUnpublished.
func Read(c *api.Call, read func(*store.View) error) error {
	return c.Read(func(v *store.View) error {
		if !SeesChain(c, v) {
			return ErrUnpublished
		}
		return read(v)
	})
}

// Guarded completes the declaration of a route that answers ErrUnpublished.
func Guarded(spec api.Spec) api.Spec {
	spec.Description = strings.TrimSpace(spec.Description + " In production it needs a credential, unless COFFER_PUBLIC_CHAIN is on.")
	spec.Rejections = spec.Rejections.And(ErrUnpublished)
	spec.Words = api.Codes{ErrUnpublished.Code: {
		Status:  http.StatusForbidden,
		Message: "The hash chain is not public. Send a valid key or token, or ask the operator to set COFFER_PUBLIC_CHAIN to 1.",
	}}
	return spec
}
