package qpaynet

import (
	"crypto/rand"
	"encoding/hex"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"net/http"
	"net/url"
	"slices"

	"coffer/fsm"
	"coffer/fsm/outbox"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/store"
)

func (a *Area) webhookRoutes() []api.Route {
	gone := outbox.ErrNoSubscription
	return []api.Route{
		api.Post("/webhook-subs", a.subscribe, api.Spec{
			Summary:     "Subscribe a URL to events",
			Description: "The secret is shown only here. Each delivery has X-Aevion-Signature: sha256= and the hex HMAC-SHA-256, keyed with the secret, of X-Aevion-Timestamp, a dot and the raw body. x-webhook-contract of this document says more.",
			Auth:        api.Bearer, Status: http.StatusCreated, Rejections: outbox.AddSubscription.Rejects,
		}),
		api.Get("/webhook-subs", a.subscriptions, api.Spec{
			Summary: "List own subscriptions", Auth: api.Bearer,
			Description: "It lists the active ones first, and then those that have ended.",
		}),
		api.Patch("/webhook-subs/{id}", a.changeSubscription, api.Spec{
			Summary:     "Change URL, events or secret",
			Description: "The next attempt uses them. For a day, deliveries carry a signature by the secret before, too.",
			Auth:        api.Bearer, Rejections: outbox.ChangeSubscription.Rejects, NotFound: gone, Codes: []string{"no_fields_to_update"},
		}),
		api.Delete("/webhook-subs/{id}", a.revokeSubscription, api.Spec{
			Summary: "End a subscription", Auth: api.Bearer, Rejections: outbox.RevokeSubscription.Rejects, NotFound: gone,
			Unknown: api.AcceptUnknown,
		}),
		api.Post("/webhook-subs/{id}/test", a.testSubscription, api.Spec{
			Summary: "Send a test event", Auth: api.Bearer, Rejections: outbox.SendTest.Rejects, NotFound: gone, Unknown: api.IgnoreUnknown,
		}),
		api.Get("/webhook-subs/{id}/deliveries", a.deliveries, api.Spec{
			Summary: "Deliveries to a subscription, newest first", Auth: api.Bearer, Rejections: fsm.Rejections{gone}, NotFound: gone,
			Description: "A call examines at most 5,000 rows, so a filtered page may be short and still carry nextCursor.",
		}),
		api.Post("/webhook-subs/{id}/deliveries/{deliveryId}/retry", a.retry, api.Spec{
			Summary: "Send a delivery again now", Auth: api.Bearer, Rejections: fsm.Rejections{outbox.ErrNoDelivery}, NotFound: outbox.ErrNoDelivery,
			Unknown: api.IgnoreUnknown,
		}),
		api.Get("/admin/webhook-deliveries", a.allDeliveries, api.Spec{
			Summary: "Deliveries to everybody, newest first", Auth: api.Bearer, Roles: administrators,
		}),
		api.Post("/admin/webhook-deliveries/{id}/retry", a.retryAny, api.Spec{
			Summary: "Send a delivery again now", Auth: api.Bearer, Roles: administrators,
			Rejections: outbox.ResendDelivery.Rejects, NotFound: outbox.ErrNoDelivery, Unknown: api.IgnoreUnknown,
		}),
	}
}

// allEvents is how a client writes that it wants to hear of everything.
const allEvents = "*"

// eventChoice is a list of types, or "*".
type eventChoice struct {
	Events jsontext.Value `json:"events,omitzero" null:"strict" either:"array string" doc:"List of event types, or * for all"`

	types []string // empty for all
}

// Check reads the choice.
func (e *eventChoice) Check() *api.Violation {
	if len(e.Events) == 0 || string(e.Events) == `"*"` {
		return nil
	}
	if err := json.Unmarshal(e.Events, &e.types); err != nil || len(e.types) == 0 {
		return &api.Violation{Field: "events", Reason: "must be a list of event types, or *"}
	}
	if slices.Contains(e.types, allEvents) {
		e.types = nil
	}
	for _, name := range e.types {
		if !slices.Contains(wire.Webhooks.Types, name) {
			return binding.NotOneOf("events", wire.Webhooks.Types)
		}
	}
	slices.Sort(e.types)
	e.types = slices.Compact(e.types)
	return nil
}

// checkTarget wants a URL that can be called.
func checkTarget(text string) *api.Violation {
	target, err := url.Parse(text)
	if err != nil || target.Scheme != "http" && target.Scheme != "https" || target.Hostname() == "" {
		return &api.Violation{Field: "url", Reason: "must be an http or https address"}
	}
	return nil
}

type subscribeRequest struct {
	URL string `json:"url" mod:"trim" validate:"required,max=2000"`
	eventChoice
	Secret string `json:"secret,omitempty" validate:"omitempty,min=16,max=200" doc:"Made for you when it is not given"`
}

// Check wants a URL that can be called.
func (r *subscribeRequest) Check() *api.Violation { return checkTarget(r.URL) }

type subscriptionView struct {
	ID     store.ID       `json:"id"`
	URL    string         `json:"url"`
	Events jsontext.Value `json:"events" either:"array string" doc:"List of event types, or *"`
	Secret string         `json:"secret,omitzero" doc:"Only once, when it is created"`
	Active bool           `json:"active"`

	RevokedAt      api.Time `json:"revokedAt" nullable:"true"`
	LastDeliveryAt api.Time `json:"lastDeliveryAt" nullable:"true"`
	CreatedAt      api.Time `json:"createdAt"`
}

func subscriptionOf(s outbox.Subscription, text func(stored string) string) (subscriptionView, error) {
	events, err := binding.AppendJSON(nil, s.Events)
	if len(s.Events) == 0 {
		events = []byte(`"*"`)
	}
	return subscriptionView{
		ID: s.ID, URL: text(s.URL), Events: events, Active: s.RevokedAt == 0,
		RevokedAt: api.Time(s.RevokedAt), LastDeliveryAt: api.Time(s.TakenAt), CreatedAt: api.Time(s.CreatedAt),
	}, err
}

func (a *Area) subscribe(c *api.Call, in subscribeRequest) (subscriptionView, error) {
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return subscriptionView{}, err
	}
	if in.Secret == "" {
		in.Secret = "whsec_" + randomHex()
	}
	sealed := key.Seal(in.Secret)
	s, err := outbox.AddSubscription.Submit(c, a.Proposer, outbox.Subscribe{Surface: surface, URL: key.Seal(in.URL), Secret: sealed, Events: in.types})
	if err != nil {
		return subscriptionView{}, err
	}
	view, err := subscriptionOf(s, key.Text)
	if s.Secret == sealed { // else this repeats what was answered before
		view.Secret = in.Secret
	}
	return view, err
}

// surface is whose words and signature the subscribers of this area get.
const surface = "aevion"

// randomHex is 128 random bits.
func randomHex() string {
	var bits [16]byte
	_, _ = rand.Read(bits[:]) // never fails: the runtime stops the program instead
	return hex.EncodeToString(bits[:])
}

type subscriptionsResponse struct {
	Subscriptions []subscriptionView `json:"subscriptions"`
	Next          api.Cursor         `json:"nextCursor,omitzero"`
}

func (a *Area) subscriptions(c *api.Call, in wire.ShortPage) (subscriptionsResponse, error) {
	out := subscriptionsResponse{Subscriptions: []subscriptionView{}}
	err := c.Read(func(v *store.View) error {
		own := a.Personal.In(v)
		page, next := store.Collect(outbox.SubscriptionsAfter(v, user(c), in.Cursor.Store()), in.Limit)
		out.Next = api.Cursor(next)
		for _, s := range page {
			view, err := subscriptionOf(s, own.Text)
			if err != nil {
				return err
			}
			out.Subscriptions = append(out.Subscriptions, view)
		}
		return nil
	})
	return out, err
}

type subscriptionRequest struct {
	ID store.ID `path:"id" validate:"id"`
}

type changeRequest struct {
	ID  store.ID `path:"id" validate:"id"`
	URL string   `json:"url,omitempty" mod:"trim" validate:"max=2000"`
	eventChoice
	Secret string `json:"secret,omitempty" validate:"omitempty,min=16,max=200"`
}

// Check wants something to change.
func (r *changeRequest) Check() *api.Violation {
	if r.URL == "" && len(r.Events) == 0 && r.Secret == "" {
		return &api.Violation{Field: "body", Reason: "must have at least one field to update", Code: "no_fields_to_update"}
	}
	if r.URL == "" {
		return nil
	}
	return checkTarget(r.URL)
}

func (a *Area) changeSubscription(c *api.Call, in changeRequest) (subscriptionView, error) {
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return subscriptionView{}, err
	}
	s, err := outbox.ChangeSubscription.Submit(c, a.Proposer, outbox.Change{
		ID: in.ID, URL: key.Seal(in.URL), Secret: key.Seal(in.Secret), SetEvents: len(in.Events) > 0, Events: in.types,
	})
	if err != nil {
		return subscriptionView{}, err
	}
	return subscriptionOf(s, key.Text)
}

type done struct {
	OK bool `json:"ok"`
}

func (a *Area) revokeSubscription(c *api.Call, in subscriptionRequest) (done, error) {
	_, err := outbox.RevokeSubscription.Submit(c, a.Proposer, outbox.Subject{ID: in.ID})
	return done{OK: true}, err
}

type testData struct {
	SubscriptionID store.ID `json:"subscriptionId"`
}

func (a *Area) testSubscription(c *api.Call, in subscriptionRequest) (sentAgain, error) {
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return sentAgain{}, err
	}
	letter := api.Letter{ID: store.ID("evt_" + randomHex()), Type: "test", Module: "qpaynet", At: wire.Now(c).Store(), Data: testData{in.ID}}
	body, err := wire.Webhooks.Write(letter)
	if err != nil {
		return sentAgain{}, err
	}
	d, err := outbox.SendTest.Submit(c, a.Proposer, outbox.Test{
		Subscription: in.ID, Letter: outbox.Letter{ID: letter.ID, Type: letter.Type, Body: key.Seal(string(body))},
	})
	return sentAgain{OK: true, DeliveryID: d.ID}, err
}

// Webhooks is the contract of deliveries as partners read it.
func Webhooks() map[string]any {
	headers := map[string]string{}
	for _, header := range wire.Webhooks.Headers {
		headers[header.Name] = header.Doc
	}
	return map[string]any{
		"eventTypes":   wire.Webhooks.Types,
		"headers":      headers,
		"retries":      []string{"5m", "30m", "2h", "8h", "24h", "37h"},
		"verification": `HMAC-SHA-256 with the secret over the timestamp, "." and the raw body`,
	}
}
