package client

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"strconv"
	"strings"
	"time"
)

// Webhook is an address to which a ledger sends its events.
type Webhook struct {
	ID        string    `json:"id"`
	URL       string    `json:"url"`
	Secret    string    `json:"secret"` // only AddWebhook returns it
	CreatedAt time.Time `json:"createdAt"`
}

// AddWebhook has all later events sent to an address. Keep the secret of the result for [VerifyWebhook].
func (c *Client) AddWebhook(ctx context.Context, address string, options ...Option) (Webhook, error) {
	return call[Webhook](ctx, c, http.MethodPost, "/webhooks", map[string]string{"url": address}, options)
}

// Webhooks returns the webhooks of the ledger.
func (c *Client) Webhooks(ctx context.Context) ([]Webhook, error) {
	return allItems[Webhook](ctx, c, "/webhooks")
}

// RemoveWebhook ends a webhook, and drops the events that wait for it.
func (c *Client) RemoveWebhook(ctx context.Context, id string, options ...Option) error {
	return c.Do(ctx, http.MethodDelete, pathOf("/webhooks", id, ""), nil, nil, options...)
}

// webhookTolerance is how far the timestamp of a webhook may be from this machine's clock. It keeps an
// attacker from replaying an old webhook.
const webhookTolerance = 5 * time.Minute

// VerifyWebhook checks the signature and the timestamp of a webhook, and returns its event. Pass the
// body exactly as it arrived. A request that fails the check gives an error with the code
// invalid_signature. An event can arrive twice, so ignore an id that you have seen.
func VerifyWebhook(secret string, header http.Header, body []byte) (Event, error) {
	refuse := func(why string) (Event, error) { return Event{}, &Error{Code: "invalid_signature", Detail: why} }
	key, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, "whsec_"))
	if err != nil || len(key) == 0 {
		return refuse("the secret is not one of a webhook")
	}
	timestamp := header.Get("Webhook-Timestamp")
	seconds, err := strconv.ParseInt(timestamp, 10, 64)
	if err != nil || time.Since(time.Unix(seconds, 0)).Abs() > webhookTolerance {
		return refuse("the webhook was not sent within five minutes of now")
	}
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(header.Get("Webhook-Id") + "." + timestamp + "."))
	mac.Write(body)
	wanted := []byte("v1," + base64.StdEncoding.EncodeToString(mac.Sum(nil)))
	for signature := range strings.FieldsSeq(header.Get("Webhook-Signature")) {
		var e Event
		if hmac.Equal([]byte(signature), wanted) && json.Unmarshal(body, &e) == nil {
			return e, nil
		}
	}
	return refuse("no signature fits the body")
}
