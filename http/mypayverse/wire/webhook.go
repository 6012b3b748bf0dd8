package wire

import (
	"net/http"
	"strconv"

	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/store"
)

// Webhooks is how this surface writes and signs events (contract, section 8).
var Webhooks = api.Webhooks{Write: writeEvent, Sign: signEvent, Body: event{}, Headers: signatureHeaders, Types: []string{
	"deposit.pending", "deposit.completed", "deposit.cancelled",
	"withdraw.waiting", "withdraw.completed", "withdraw.rejected", "withdraw.cancelled", "customer.problem",
}}

type event struct {
	ID        store.ID `json:"id"`
	Type      string   `json:"type"`
	CreatedAt api.Time `json:"createdAt"`
	Data      any      `json:"data"`
}

func writeEvent(l api.Letter) ([]byte, error) {
	return binding.AppendJSON(nil, event{l.ID, l.Type, api.Time(l.At), l.Data})
}

var signatureHeaders = []api.Parameter{
	{Name: "X-MyPayVerse-Signature", Doc: "`t=` and Unix seconds, then `,v1=` and the hexadecimal HMAC-SHA-256 of that time, a dot and the raw body."},
	{Name: "X-MyPayVerse-Signature-Previous", Doc: "The same under the previous secret, while that is still valid."},
}

// signEvent signs with the newest secret, and in a header of its own with one that was replaced lately.
func signEvent(h http.Header, s api.Signing) {
	timestamp := strconv.FormatInt(s.At.Unix(), 10)
	for i, header := range signatureHeaders[:len(s.Secrets)] {
		h.Set(header.Name, "t="+timestamp+",v1="+api.MAC(s.Secrets[i], timestamp, s.Body))
	}
}
