// Package letter is how VaultsPay writes and signs webhooks (contract, section 12).
package letter

import (
	"encoding/base32"
	"encoding/binary"
	"net/http"
	"strconv"
	"time"

	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/store"
)

// Ping is the type of the letter that greets a new endpoint.
const Ping = "ping"

// Webhooks are those of the surface.
var Webhooks = api.Webhooks{Write: write, Sign: sign, ID: ulid, Body: Head{}, Headers: headers, Types: []string{
	"card.status.pending", "card.status.issuance_in_progress", "card.status.pending_verification", "card.status.active",
	"card.status.freeze", "card.status.block", "card.status.closed", "card.status.expired", "card.pin_set",
	"card.transaction.authorised", "card.transaction.declined", "card.transaction.posted", "card.transaction.reversed", "card.transaction.refunded",
	"TRANSACTION_PERFORMED", "user.kyc.status_changed", "dispute.status_changed", "settlement.ready", "payout.updated", Ping,
}}

// Head is what every body begins with.
type Head struct {
	ID         string `json:"id"`
	Type       string `json:"type"`
	OccurredAt string `json:"occurred_at" doc:"UTC, whole seconds"`
}

// HeadOf makes a Head.
func HeadOf(id store.ID, kind string, at store.Time) Head {
	return Head{string(id), kind, at.Std().Format(time.RFC3339)}
}

// write puts the members of a letter's data beside those of its head.
func write(l api.Letter) ([]byte, error) {
	members, err := binding.AppendJSON(nil, l.Data)
	if err != nil {
		return nil, err
	}
	return binding.AppendJSON(nil, struct {
		Head
		Members api.JSON `json:",embed"`
	}{HeadOf(l.ID, l.Type, l.At), members})
}

var headers = []api.Parameter{
	{Name: "VaultsPay-Event-Id", Doc: "The id of the event. Drop an event that you have seen before."},
	{Name: "VaultsPay-Event", Doc: "The type of the event."},
	{Name: "VaultsPay-Signature", Doc: "`t=` and Unix seconds, then for each valid secret `,v1=` and the hexadecimal HMAC-SHA-256 of that time, a dot and the raw body."},
}

func sign(h http.Header, s api.Signing) {
	timestamp := strconv.FormatInt(s.At.Unix(), 10)
	signature := "t=" + timestamp
	for _, secret := range s.Secrets {
		signature += ",v1=" + api.MAC(secret, timestamp, s.Body)
	}
	h.Set("VaultsPay-Event-Id", string(s.ID))
	h.Set("VaultsPay-Event", s.Type)
	h.Set("VaultsPay-Signature", signature)
}

var crockford = base32.NewEncoding("0123456789abcdefghjkmnpqrstvwxyz")

// ulid is 48 bits of milliseconds and 80 random ones, in 26 characters.
func ulid(at store.Time, random [32]byte) store.ID {
	var bits [20]byte // 32 characters, of which the first six are zero
	binary.BigEndian.PutUint64(bits[2:], uint64(at.Std().UnixMilli()))
	copy(bits[10:], random[:])
	return store.ID(crockford.EncodeToString(bits[:])[6:])
}
