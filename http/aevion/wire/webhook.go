package wire

import (
	"net/http"
	"strconv"

	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/store"
)

// Webhooks is how this surface writes and signs what it tells outside.
var Webhooks = api.Webhooks{Types: eventTypes, Write: writeLetter, Sign: signLetter, Body: letter{}, Headers: letterHeaders}

// eventTypes are what a subscription may name (contract, section 11).
var eventTypes = []string{
	"transfer.completed", "deposit.completed", "withdrawal.completed", "balance.updated", "refund.issued",
	"payout.requested", "payout.approved", "payout.paid", "payout.rejected", "payout.updated", "request.paid", "request.expired", "request.cancelled",
	"merchant.charge.success", "wallet.frozen", "wallet.unfrozen", "kyc.verified", "kyc.rejected",
	"mask.created", "mask.revoked", "charge.authorized", "charge.declined", "proposal.opened", "proposal.passed", "proposal.rejected",
	"campaign.approved", "donation.received", "campaign.goal_reached", "rank.promoted", "rank.demoted",
}

type letter struct {
	ID     store.ID `json:"id"`
	Type   string   `json:"type"`
	Module string   `json:"module"`
	SentAt api.Time `json:"sentAt"`
	Data   any      `json:"data"`
}

func writeLetter(l api.Letter) ([]byte, error) {
	return binding.AppendJSON(nil, letter{l.ID, l.Type, l.Module, api.Time(l.At), l.Data})
}

// Headers of a delivery, in the form that net/http sends.
const (
	HeaderEvent     = "X-Aevion-Event"
	HeaderEventID   = "X-Aevion-Event-Id"
	HeaderTimestamp = "X-Aevion-Timestamp"
	HeaderSignature = "X-Aevion-Signature"
	// HeaderPrevious is a signature by the secret before, for a day after a change.
	HeaderPrevious = "X-Aevion-Signature-Previous"
)

var letterHeaders = []api.Parameter{
	{Name: HeaderEvent, Doc: "type of the event"},
	{Name: HeaderEventID, Doc: "id of the event: drop those seen before"},
	{Name: HeaderTimestamp, Doc: "Unix seconds of this attempt: refuse what is older than 300"},
	{Name: HeaderSignature, Doc: "sha256= and the signature in hex"},
	{Name: HeaderPrevious, Doc: "the same by the secret before, for a day after a change"},
}

func signLetter(h http.Header, s api.Signing) {
	timestamp := strconv.FormatInt(s.At.Unix(), 10)
	h.Set(HeaderEvent, s.Type)
	h.Set(HeaderEventID, string(s.ID))
	h.Set(HeaderTimestamp, timestamp)
	for i, header := range []string{HeaderSignature, HeaderPrevious} {
		if i < len(s.Secrets) {
			h.Set(header, Signature(s.Secrets[i], timestamp, s.Body))
		}
	}
}

// Signature is "sha256=" and the HMAC of timestamp and body, as deliveries and signed
// charges carry it.
func Signature(secret, timestamp string, body []byte) string {
	return "sha256=" + api.MAC(secret, timestamp, body)
}
