package ledger

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/outbox"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/egress"
	"coffer/store"
)

const secretPrefix = "whsec_"

// webhooks encodes and signs events as the Standard Webhooks specification says.
var webhooks = api.Webhooks{
	Types:   book.EventNames[:],
	Body:    eventView{},
	Headers: webhookHeaders,
	Write:   func(l api.Letter) ([]byte, error) { return binding.AppendJSON(nil, l.Data) },
	Sign: func(h http.Header, s api.Signing) {
		timestamp := strconv.FormatInt(s.At.Unix(), 10)
		var signatures []string
		for _, secret := range s.Secrets {
			// Decoding cannot fail, because the secret comes from newSecret.
			key, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, secretPrefix))
			mac := hmac.New(sha256.New, key)
			mac.Write([]byte(string(s.ID) + "." + timestamp + "."))
			mac.Write(s.Body)
			signatures = append(signatures, "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)))
		}
		h.Set("Webhook-Id", string(s.ID))
		h.Set("Webhook-Timestamp", timestamp)
		h.Set("Webhook-Signature", strings.Join(signatures, " "))
	},
}

const webhookDescription = "The key also needs the scope read. The webhook belongs to this key, and stops when the key is revoked, until " +
	"another key takes it over.\n\n" +
	"Events are signed according to Standard Webhooks, and may arrive twice or in any order. party.updated and screening.updated are among " +
	"them only if this key also has the scope screening. If the response with the secret is lost, repeat the request with the same " +
	"Idempotency-Key.\n\n" +
	"Coffer retries a failed event until the receiver responds with 2xx or 410. It makes up to 8 calls at a time for new events, and 8 more " +
	"for retries. A call that hangs delays the next round by its timeout of ten seconds.\n\n" +
	"* A receiver counts as down if it accepts nothing, and responds with 429, 502, 503 or 504, or not at all. Coffer then works through " +
	"the backlog with pauses that grow from two seconds to a minute. It does the same for retries that all fail again.\n" +
	"* While many postings are booked, a run of refused events is tried at up to 64 a second, unless the receiver accepts the newest event. " +
	"So use types or 410 for events that you never want.\n" +
	"* Coffer remembers 10,000 separate runs of failed events. Beyond that it joins them, and so repeats the events between them.\n" +
	"* Events in an archive that cannot be read are sent once it can be read. Newer events are not delayed.\n\n" +
	"A ledger has at most 5 webhooks."

func (a *area) webhookRoutes() []api.Route {
	return []api.Route{
		api.Post("/webhooks", a.addWebhook, api.Spec{
			Summary: "Have all later events sent to a URL", Operation: "addWebhook",
			Description: webhookDescription,
			Status:      http.StatusCreated, Rejections: fsm.Rejections{fsm.ErrNotPermitted, outbox.ErrTooMany},
		}),
		api.Get("/webhooks", a.listWebhooks, api.Spec{Summary: "List the webhooks", Operation: "listWebhooks"}),
		api.Get("/webhooks/{id}", a.getWebhook, api.Spec{
			Summary: "Show a webhook with its lag and its last error", Operation: "getWebhook", Rejections: fsm.Rejections{outbox.ErrNoSubscription},
		}),
		api.Delete("/webhooks/{id}", a.removeWebhook, api.Spec{
			Summary: "End a webhook, and drop what waits for it", Operation: "removeWebhook", Status: http.StatusNoContent, Rejections: outbox.RemoveEndpoint.Rejects,
			Unknown: api.AcceptUnknown,
		}),
	}
}

type webhookRequest struct {
	URL   string   `json:"url" validate:"required,max=2000"`
	Types []string `json:"types" null:"strict" validate:"max=32" doc:"The types of events to send. Without it, or with *, all are sent. ledger.restored always is"`
}

// Check refuses an unknown type.
func (r *webhookRequest) Check() *api.Violation { return checkWebhookTypes(r.Types) }

func checkWebhookTypes(types []string) *api.Violation {
	if types != nil && len(types) == 0 {
		return &api.Violation{Field: "types", Reason: "must name a type, or * for all"}
	}
	return checkEventTypes(types)
}

type webhookView struct {
	ID        string   `json:"id"`
	URL       string   `json:"url"`
	Secret    string   `json:"secret,omitempty" doc:"Shown only by the answer that has made it, and by its repeats under the same Idempotency-Key"`
	CreatedAt api.Time `json:"createdAt"`
	Types     []string `json:"types" doc:"* stands for all but party.updated and screening.updated"`

	KeyID   store.ID `json:"keyId,omitempty" doc:"The key with which it stops. A webhook from before release 0.7 has none until it is taken over"`
	Stopped bool     `json:"stopped,omitempty" doc:"Its key is revoked. Its events wait until another key takes it over"`

	PreviousSecretExpiresAt api.Time      `json:"previousSecretExpiresAt,omitzero" doc:"Until then the secret that was replaced signs too"`
	Delivery                *deliveryView `json:"delivery,omitempty" doc:"Only reads have it. For a webhook that hears of screening, the key needs that scope"`
}

type deliveryView struct {
	Waiting         int64              `json:"waiting" doc:"How many events have not arrived. It may be too low if the webhook is more than 10,000 events behind"`
	LagSeconds      int64              `json:"lagSeconds" doc:"The age of the oldest of them"`
	LastDeliveredAt api.Time           `json:"lastDeliveredAt,omitzero"`
	NextRetryAt     api.Time           `json:"nextRetryAt,omitzero" doc:"Absent if no event waits to be sent again"`
	LastError       *deliveryErrorView `json:"lastError,omitempty" doc:"It stays after later successes"`
}

type deliveryErrorView struct {
	At      api.Time `json:"at"`
	EventID store.ID `json:"eventId,omitempty"`
	Reason  string   `json:"reason" doc:"Such as status 500"`
}

func showWebhook(s *outbox.Subscription, url string) webhookView {
	return webhookView{
		ID: webhook.ID(s), URL: url, CreatedAt: api.Time(s.CreatedAt), Types: s.Events, KeyID: s.Holder, PreviousSecretExpiresAt: api.Time(s.PreviousUntil),
	}
}

// showWithDelivery converts a webhook for a response, with the status of its deliveries. It leaves that status out if the
// webhook receives screening events and the key lacks the scope screening, because it would reveal those events.
func (a *area) showWithDelivery(c *api.Call, v *store.View, s *outbox.Subscription) webhookView {
	view := showWebhook(s, a.Personal.In(v).Text(s.URL))
	view.Stopped = s.Stopped(v, store.TimeOf(c.Time()))
	p, found := webhook.ProgressOf(v, s.ID)
	if !found || webhook.HearsOfScreening(s.Events) && !hasScreeningScope(c, v) {
		return view
	}
	backlog := p.Backlog(v)
	view.Delivery = &deliveryView{Waiting: backlog.Events + outbox.Backlog(v, s.ID), LastDeliveredAt: api.Time(p.TakenAt), NextRetryAt: api.Time(p.NextRetryAt(v))}
	if backlog.Events > 0 {
		view.Delivery.LagSeconds = max(0, int64(store.TimeOf(c.Time())-backlog.Oldest)/store.Second)
	}
	if p.FailedAt != 0 {
		view.Delivery.LastError = &deliveryErrorView{At: api.Time(p.FailedAt), Reason: p.Failure.Reason}
	}
	if p.Failure.Event != 0 {
		view.Delivery.LastError.EventID = book.EventID(p.Failure.Event)
	}
	return view
}

// storedTypes returns the event types to store for those that the caller has asked for. For a new webhook, "all" means all
// types that the key may see, which may include the screening events. A change adds the screening events only if it names them,
// because a key without the scope screening may have chosen the webhook's URL.
func (a *area) storedTypes(c *api.Call, types []string, isNew bool) ([]string, error) {
	v := a.Latest() // A local read is enough, because the scopes of a key never change.
	defer v.Close()
	key, _ := identity.FindKey(v, store.ID(c.Actor().ID))
	screens := hasScreeningScope(c, v)
	wantsAll := len(types) == 0 || slices.Contains(types, outbox.AllTypes)
	switch {
	case isNew && !slices.Contains(key.Scopes, book.Read) && !legacyAddsWebhooksWithoutRead(v):
		return nil, scopeMissing(book.Read)
	case webhook.HearsOfScreening(types) && !screens:
		return nil, scopeMissing(book.Screen)
	case isNew && wantsAll && screens:
		return []string{outbox.AllTypes, outbox.PartyUpdated, outbox.ScreeningUpdated}, nil
	}
	return slices.Compact(slices.Sorted(slices.Values(types))), nil
}

func scopeMissing(scope string) error {
	return identity.ErrScopeMissing.With(fsm.Text("required", scope))
}

// webhookTargets says which private targets the webhooks of ledgers may call.
type webhookTargets struct {
	anyPrivate bool
	listed     egress.Listed
}

func readWebhookTargets(v *store.View) webhookTargets {
	return webhookTargets{settings.PrivateTargets.Of(v), egress.Listed(settings.LedgerTargets.Of(v))}
}

func (a *area) checkTarget(url string) error {
	targets := a.targets()
	switch {
	case egress.Admits(url, targets.anyPrivate), targets.listed.Admits(url):
		return nil
	case egress.Admits(url, true):
		return api.Invalid("url", "must be a public https address, unless an operator has added its host to "+settings.LedgerTargets.Name)
	}
	return api.Invalid("url", "must be a public https address")
}

func newSecret() string {
	var random [32]byte
	_, _ = rand.Read(random[:]) // It never fails.
	return secretPrefix + base64.StdEncoding.EncodeToString(random[:])
}

func (a *area) addWebhook(c *api.Call, in webhookRequest) (webhookView, error) {
	if err := a.checkTarget(in.URL); err != nil {
		return webhookView{}, err
	}
	types, err := a.storedTypes(c, in.Types, true)
	if err != nil {
		return webhookView{}, err
	}
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return webhookView{}, err
	}
	endpoint := outbox.Endpoint{Surface: book.Platform, URL: key.Seal(in.URL), Secret: key.Seal(newSecret()), Events: types}
	s, err := outbox.AddEndpoint.Submit(c, a.Proposer, endpoint)
	view := showWebhook(&s, in.URL)
	view.Secret = key.Text(s.Secret) // If the Idempotency-Key is repeated, this is the secret that the first request generated.
	return view, err
}

type webhookList struct {
	Items []webhookView `json:"items"`
}

func (a *area) listWebhooks(c *api.Call, _ api.Empty) (webhookList, error) {
	out := webhookList{[]webhookView{}}
	err := c.Read(func(v *store.View) error {
		for _, s := range slices.Backward(outbox.Endpoints(v, c.Actor().Tenant)) {
			out.Items = append(out.Items, a.showWithDelivery(c, v, &s))
		}
		return nil
	})
	return out, err
}

type webhookID struct {
	ID string `path:"id" validate:"max=200"`
}

func (id webhookID) number() uint64 { return webhook.NumberOf(id.ID) }

func (a *area) getWebhook(c *api.Call, in webhookID) (out webhookView, err error) {
	err = c.Read(func(v *store.View) error {
		s, found := outbox.FindEndpoint(v, c.Actor().Tenant, in.number())
		if !found {
			return unknownInPath["webhooks"]
		}
		out = a.showWithDelivery(c, v, &s)
		return nil
	})
	return out, err
}

func (a *area) removeWebhook(c *api.Call, in webhookID) (api.Empty, error) {
	_, err := outbox.RemoveEndpoint.Submit(c, a.Proposer, outbox.Endpoint{Number: in.number()})
	return api.Empty{}, blameID(err)
}

// blameID replaces the rejection of an unknown webhook with one that names "id" as the wrong field. It returns other errors
// unchanged.
func blameID(err error) error {
	if errors.Is(err, outbox.ErrNoSubscription) {
		return unknownInPath["webhooks"]
	}
	return err
}
