package wire

import (
	"crypto/hmac"
	"net/http"
	"strconv"
	"time"

	"coffer/fsm"
	"coffer/http/api"
)

// MaxDrift is how old, or how far ahead, a signature may be.
const MaxDrift = 300 * time.Second

// SignatureCodes are those of the problems of VerifySignature.
var SignatureCodes = []string{"signature_required", "signature_timestamp_drift", "signature_mismatch"}

// SignatureHeaders are those that VerifySignature reads.
var SignatureHeaders = []api.Parameter{
	{Name: HeaderTimestamp, Doc: "For a key that must sign: Unix seconds, at most 300 from the node's time."},
	{Name: HeaderSignature, Doc: "For a key that must sign: `sha256=` and the hexadecimal HMAC-SHA-256, under the key, of the timestamp, a dot and the raw body."},
}

// VerifySignature checks that a request is signed with its own API key. It takes the
// same time for all wrong signatures.
func VerifySignature(r *http.Request, body []byte, now time.Time) error {
	timestamp, signature := r.Header.Get(HeaderTimestamp), r.Header.Get(HeaderSignature)
	if timestamp == "" || signature == "" {
		return &api.Problem{Kind: fsm.Unauthenticated, Code: SignatureCodes[0]}
	}
	seconds, err := strconv.ParseInt(timestamp, 10, 64)
	if drift := now.Unix() - seconds; err != nil || max(drift, -drift) > int64(MaxDrift/time.Second) || seconds < 0 {
		return &api.Problem{Kind: fsm.Unauthenticated, Code: SignatureCodes[1], Cause: err,
			Fields: []api.Field{{Name: "maxDriftSeconds", Value: int64(MaxDrift / time.Second)}}}
	}
	if !hmac.Equal([]byte(signature), []byte(Signature(r.Header.Get("X-Api-Key"), timestamp, body))) {
		return &api.Problem{Kind: fsm.Unauthenticated, Code: SignatureCodes[2]}
	}
	return nil
}
