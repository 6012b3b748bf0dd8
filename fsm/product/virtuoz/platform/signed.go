package platform

import (
	"cmp"
	"crypto/ed25519"
	"encoding/base64"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/ledgerchain"
	"coffer/store"
)

// Signed is an operator's payload as it was sent. It stands in place of a session, and the
// log keeps it as proof.
type Signed struct {
	Key       string `cbor:"1,keyasint"`
	Algorithm string `cbor:"2,keyasint"`
	Payload   string `cbor:"3,keyasint"` // JSON in base64url
	Signature string `cbor:"4,keyasint"` // likewise
}

// Payload is what an operator has signed.
type Payload struct {
	Purpose   string          `json:"purpose"`
	Audience  string          `json:"audience"`
	IssuedAt  time.Time       `json:"issued_at"`
	ExpiresAt time.Time       `json:"expires_at"`
	Nonce     string          `json:"nonce"`
	Body      json.RawMessage `json:"body"`
}

// Rejections of signed payloads.
var (
	ErrNoKeys    = fsm.Reject(fsm.Unavailable, "no_operator_keys")
	ErrSignature = fsm.Reject(fsm.Unauthenticated, "payload_not_signed")
	ErrNonceUsed = fsm.Reject(fsm.Conflict, "payload_used")
	ErrBody      = fsm.Reject(fsm.Invalid, "payload_body_invalid")
	ErrMember    = fsm.Reject(fsm.Invalid, "payload_member_unknown")

	signedRejections = fsm.Rejections{ErrNoKeys, ErrSignature, ErrNonceUsed, ErrBody, ErrMember}
)

const (
	longestLife = 5 * store.Minute
	tolerance   = store.Minute // for a signer whose clock is ahead
)

// usedNonce is kept for good: only holders of a key add one.
type usedNonce struct {
	Nonce store.Text `cbor:"1,keyasint"`
}

var (
	nonces    = store.NewTable("platform.nonces", func(n *usedNonce) store.Text { return n.Nonce })
	nonceForm = regexp.MustCompile(`^[A-Za-z0-9_-]{16,64}$`)
)

// Verify returns a payload that holds now for a purpose. Doors ask it too, so that
// strangers never reach the log.
func (s Signed) Verify(r store.Reader, purpose string, now store.Time) (p Payload, err error) {
	keys := settings.OperatorKeys.Of(r)
	if len(keys) == 0 {
		return p, ErrNoKeys.With(fsm.Text("setting", settings.OperatorKeys.Name))
	}
	signature, err := base64.RawURLEncoding.Strict().DecodeString(s.Signature)
	message := []byte("virtuoz-operator-v1\n" + purpose + "\n" + s.Payload)
	if err != nil || s.Algorithm != "Ed25519" || keys[s.Key] == nil || !ed25519.Verify(keys[s.Key], message, signature) {
		return p, ErrSignature
	}
	text, err := base64.RawURLEncoding.DecodeString(s.Payload)
	if err != nil || json.Unmarshal(text, &p) != nil {
		return p, ErrSignature.With(fsm.Text("field", "payload"))
	}
	if member := p.fault(r, purpose, now); member != "" {
		return p, ErrSignature.With(fsm.Text("field", member))
	}
	if nonces.Has(r, store.Text(p.Nonce)) {
		return p, ErrNonceUsed
	}
	return p, nil
}

// fault names the first member that does not hold.
func (p *Payload) fault(r store.Reader, purpose string, now store.Time) string {
	ledger, err := ledgerchain.LedgerID(r)
	from, to := store.TimeOf(p.IssuedAt), store.TimeOf(p.ExpiresAt)
	switch {
	case p.Purpose != purpose:
		return "purpose"
	case err != nil || p.Audience != cmp.Or(settings.Audience.Of(r), ledger):
		return "audience"
	case now.Add(tolerance) < from:
		return "issued_at"
	case to < now || to < from || to > from.Add(longestLife):
		return "expires_at"
	case !nonceForm.MatchString(p.Nonce):
		return "nonce"
	}
	return ""
}

// redeem reads the body of a payload that holds, and uses its nonce up.
func (s Signed) redeem(ctx *fsm.Context, purpose string, body any, members ...string) error {
	p, err := s.Verify(ctx, purpose, ctx.Clock)
	if err != nil {
		return err
	}
	var given map[string]json.RawMessage
	if json.Unmarshal(p.Body, &given) != nil || json.Unmarshal(p.Body, body) != nil {
		return invalid("body", "must be an object whose members have their types")
	}
	for _, name := range slices.Sorted(maps.Keys(given)) {
		if !slices.Contains(members, name) {
			return ErrMember.With(fsm.Text("field", "body."+name))
		}
	}
	nonces.Put(ctx, usedNonce{store.Text(p.Nonce)})
	return nil
}

func invalid(field, reason string) error {
	return ErrBody.With(fsm.Text("field", field), fsm.Text("reason", reason))
}
