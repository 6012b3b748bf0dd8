package wire

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
)

// Refusals for handlers, which every area has words for.
var (
	ErrNotFound   = fsm.Reject(fsm.NotFound, "resource_not_found") // 1200
	ErrNoEndpoint = fsm.Reject(fsm.NotFound, api.CodeNotFound)     // 1004
)

var errBadPath = fsm.Reject(fsm.Invalid, "malformed_path")

const codeMalformed = "malformed_json"

// common are the answers of all areas.
func common() api.Codes {
	codes := api.Codes{}
	for name, code := range map[string]Code{
		api.CodeValidation: InvalidPayload, api.CodeUnknownField: InvalidPayload, api.CodeNoDryRun: InvalidPayload, codeMalformed: MalformedJSON,
		api.CodeMediaType: UnsupportedMediaType, api.CodePayloadTooLarge: PayloadTooLarge, api.CodeURITooLong: PayloadTooLarge,
		api.CodeNotFound: EndpointNotFound, api.CodeMisdirected: EndpointNotFound, api.CodeMethodNotAllowed: MethodNotAllowed,
		api.CodeAuthRequired: Unauthenticated, identity.ErrInvalidKey.Code: Unauthenticated,
		api.CodeForbidden: Forbidden, api.CodeRateLimit: RateLimitExceeded,
		ErrNotFound.Code: ResourceNotFound, errBadPath.Code: BadPath,
		api.CodeKeyReused: IdempotencyKeyInUse, identity.ErrSecondPerson.Code: SecondPersonRequired,
		api.CodeUnavailable: ServiceUnavailable, api.CodeWritesFrozen: ServiceUnavailable, api.CodeNoSpace: ServiceUnavailable,
		api.CodeInternal: InternalError, api.CodeOutcomeUnknown: OutcomeUnknown,
	} {
		codes[name] = code.answer(nil)
	}
	codes[api.CodeNotFinalized] = ServiceUnavailable.At("upgrade", api.NotFinalized).answer(nil)
	codes[identity.ErrScopeMissing.Code] = Forbidden.At("scope", "<required> is required").answer(nil)
	codes[fsm.ErrApproverRequired.Code] = SecondPersonRequired.At("approvalId", "<approvalId>").answer(nil)
	return codes
}

// Session is what the headers of a call have said.
type Session struct {
	App uint64 // x-device-id; proved on all routes but those of scope Login
	Key []byte // K, not to be changed; nil on a plain call
}

// SessionOf returns the session of a call.
func SessionOf(c *api.Call) Session {
	s, _ := c.Exchange().State.(Session)
	return s
}
