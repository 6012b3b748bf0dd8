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
	Secret    string    `json:"secret"` // only the call that has made it returns it
	CreatedAt time.Time `json:"createdAt"`
	KeyID     string    `json:"keyId"`   // the key with which it stops; empty for a webhook from before release 0.7
	Stopped   bool      `json:"stopped"` // its key is revoked, and its events wait for TakeOverWebhook
}

// WebhookDetails is a webhook with its filter and the state of its deliveries.
type WebhookDetails struct {
	Webhook
	Types []string `json:"types"` // * stands for all but party.updated and screening.updated
	// PreviousSecretExpiresAt is when the secret that was replaced stops signing. It is zero if none was replaced.
	PreviousSecretExpiresAt time.Time `json:"previousSecretExpiresAt"`
	// Delivery is nil in the result of a write, and if the webhook gets events that the key may not read.
	Delivery *Delivery `json:"delivery"`
}

// Delivery says how far a webhook is behind its ledger.
type Delivery struct {
	Waiting         int64            `json:"waiting"`         // how many events have not arrived; a count above 10,000 may be too low
	LagSeconds      int64            `json:"lagSeconds"`      // the age of the oldest of them
	LastDeliveredAt time.Time        `json:"lastDeliveredAt"` // zero if no event has arrived
	NextRetryAt     time.Time        `json:"nextRetryAt"`     // zero if no event waits to be sent again
	LastError       *DeliveryFailure `json:"lastError"`       // it stays after later successes
}

// DeliveryFailure is a failed attempt to send an event.
type DeliveryFailure struct {
	At      time.Time `json:"at"`
	EventID string    `json:"eventId"`
	Reason  string    `json:"reason"` // such as status 500
}

// WebhookChange changes the fields that are set, and leaves the others as they are.
type WebhookChange struct {
	URL   string   `json:"url,omitempty"`
	Types []string `json:"types,omitzero"` // * stands for all, and an empty list that is not nil is refused
}

// SecretRotation says how long the old secret of a webhook goes on signing beside the new one.
type SecretRotation struct {
	OverlapSeconds *int64 `json:"overlapSeconds,omitempty"` // at most a week; nil means a day
}

// EventRange names events by their ids, and includes both ends.
type EventRange struct {
	From    string `json:"from,omitempty"`
	Through string `json:"through,omitempty"` // empty for all later events
}

// AddWebhook has all later events sent to an address, until this client's key is revoked.
// Keep the secret of the result for [VerifyWebhook].
func (c *Client) AddWebhook(ctx context.Context, address string, options ...Option) (Webhook, error) {
	return call[Webhook](ctx, c, http.MethodPost, "/webhooks", map[string]string{"url": address}, options)
}

// AddWebhookOfTypes is AddWebhook for some types of events, and for ledger.restored. It needs at least one type.
func (c *Client) AddWebhookOfTypes(ctx context.Context, address string, types []string, options ...Option) (WebhookDetails, error) {
	if len(types) == 0 {
		return WebhookDetails{}, noTypesError()
	}
	return call[WebhookDetails](ctx, c, http.MethodPost, "/webhooks", WebhookChange{URL: address, Types: types}, options)
}

// Webhook returns a webhook with its lag and its last error.
func (c *Client) Webhook(ctx context.Context, id string) (WebhookDetails, error) {
	return call[WebhookDetails](ctx, c, http.MethodGet, pathOf("/webhooks", id, ""), nil, nil)
}

// ChangeWebhook sets the address or the types of a webhook, also for the events that wait.
func (c *Client) ChangeWebhook(ctx context.Context, id string, change WebhookChange, options ...Option) (WebhookDetails, error) {
	return call[WebhookDetails](ctx, c, http.MethodPatch, pathOf("/webhooks", id, ""), change, options)
}

// TakeOverWebhook makes a webhook belong to this client's key. A stopped webhook then delivers the events that have waited.
func (c *Client) TakeOverWebhook(ctx context.Context, id string, options ...Option) (WebhookDetails, error) {
	return call[WebhookDetails](ctx, c, http.MethodPost, pathOf("/webhooks", id, "/take-over"), struct{}{}, options)
}

// RotateWebhookSecret returns a webhook with its new secret. During the overlap, [VerifyWebhook] works with either secret.
func (c *Client) RotateWebhookSecret(ctx context.Context, id string, r SecretRotation, options ...Option) (WebhookDetails, error) {
	return call[WebhookDetails](ctx, c, http.MethodPost, pathOf("/webhooks", id, "/secret"), r, options)
}

// ResendEvents has events sent to a webhook again. With the zero range, the events that have failed are tried again at once.
func (c *Client) ResendEvents(ctx context.Context, id string, events EventRange, options ...Option) error {
	return c.Do(ctx, http.MethodPost, pathOf("/webhooks", id, "/resend"), events, nil, options...)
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
