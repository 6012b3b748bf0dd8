package api

import (
	"net/http"
	"strconv"

	"coffer/http/api/binding"
	"coffer/store"
)

// webhookEvent is the body of a webhook of TimestampedWebhooks.
type webhookEvent struct {
	ID        store.ID `json:"id"`
	Type      string   `json:"type"`
	CreatedAt Time     `json:"createdAt"`
	Data      any      `json:"data"`
}

// TimestampedWebhooks is the format of webhooks that Qash and MyPayVerse share. The body wraps the data with an id, a type
// and a time. The header signatureHeader has a timestamp and the signature under the newest secret. While a replaced
// secret is still valid, a second header has the signature under that one.
func TimestampedWebhooks(signatureHeader string, types []string) Webhooks {
	headers := []Parameter{
		{Name: signatureHeader, Doc: "`t=` and Unix seconds, then `,v1=` and the hexadecimal HMAC-SHA-256 of that time, a dot and the raw body."},
		{Name: signatureHeader + "-Previous", Doc: "The same under the previous secret, while that is still valid."},
	}
	write := func(l Letter) ([]byte, error) {
		return binding.AppendJSON(nil, webhookEvent{l.ID, l.Type, Time(l.At), l.Data})
	}
	sign := func(h http.Header, s Signing) {
		timestamp := strconv.FormatInt(s.At.Unix(), 10)
		for i, header := range headers[:len(s.Secrets)] {
			h.Set(header.Name, "t="+timestamp+",v1="+MAC(s.Secrets[i], timestamp, s.Body))
		}
	}
	return Webhooks{Write: write, Sign: sign, Body: webhookEvent{}, Headers: headers, Types: types}
}
