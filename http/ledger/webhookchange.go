package ledger

import (
	"cmp"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/store"
)

func (a *area) webhookChangeRoutes() []api.Route {
	const scopes = " The key also needs the scope read, and the scope screening for a webhook that hears of screening."
	unknown := fsm.Rejections{outbox.ErrNoSubscription}
	return []api.Route{
		api.Patch("/webhooks/{id}", a.changeWebhook, api.Spec{
			Summary: "Change the URL or the types of a webhook", Operation: "changeWebhook", Rejections: unknown,
			Description: "The change also applies to the events that have not arrived yet, which are tried again at once. " +
				"Events that the old types have skipped are sent only by resend. A key that sets the URL takes the webhook over." + scopes,
		}),
		api.Post("/webhooks/{id}/take-over", a.takeOverWebhook, api.Spec{
			Summary: "Make a webhook belong to this key", Operation: "takeOverWebhook", Version: webhook.KeysSince, Rejections: unknown,
			Description: "A webhook stops when its key is revoked, so take it over when you replace a key. A stopped webhook then " +
				"delivers the events that have waited. Check its URL first." + scopes,
		}),
		api.Post("/webhooks/{id}/secret", a.rotateSecret, api.Spec{
			Summary: "Replace the secret of a webhook", Operation: "rotateWebhookSecret", Rejections: unknown,
			Description: "During the overlap, each delivery is signed with the new secret and with the one before it. " +
				"Replacing the secret again ends that overlap." + scopes,
		}),
		api.Post("/webhooks/{id}/resend", a.resendEvents, api.Spec{
			Summary: "Send events to a webhook again", Operation: "resendEvents", Status: http.StatusNoContent,
			Description: "The events keep their ids. Without from, the events that have failed are tried again at once." + scopes,
			Rejections:  fsm.Rejections{outbox.ErrNoSubscription, book.ErrDiverged},
		}),
	}
}

// changeable checks that the caller may change a webhook, and returns the webhook's number. For an unknown webhook it returns
// zero, which the commands reject. The key must have the scopes to read all events that the webhook receives, because it could
// otherwise obtain them by changing the webhook.
func changeable(c *api.Call, v *store.View, id webhookID) (uint64, error) {
	s, _ := outbox.FindEndpoint(v, c.Actor().Tenant, id.number())
	key, _ := identity.FindKey(v, store.ID(c.Actor().ID))
	return s.Number, webhook.CheckScopes(&key, s.Events)
}

// checkHolder refuses types that the webhook's own key may not read. The webhook would go on getting them after the key that has
// asked for them is revoked. A change of the URL needs no such check, because it makes the caller the webhook's key.
func checkHolder(v *store.View, s *outbox.Subscription, change *outbox.Endpoint) error {
	holder, _ := identity.FindKey(v, s.Holder)
	if s.Holder == "" || change.URL != "" || !webhook.HearsOfScreening(change.Events) || webhook.CheckScopes(&holder, change.Events) == nil {
		return nil
	}
	return api.Invalid("types", "names events of screening, which the webhook's key may not read; take the webhook over first")
}

func (a *area) takeOverWebhook(c *api.Call, in webhookID) (webhookView, error) {
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return webhookView{}, err
	}
	s, err := webhook.HandOver.Submit(c, a.Proposer, webhook.Handing{Ledger: c.Actor().Tenant, Number: in.number(), Key: store.ID(c.Actor().ID)})
	return showWebhook(&s, key.Text(s.URL)), blameID(err)
}

// changeEndpoint checks the caller's scopes, encrypts the new URL and the new secret if the change has them, and submits the
// change.
func (a *area) changeEndpoint(c *api.Call, id webhookID, change outbox.Endpoint) (webhookView, error) {
	var staysStopped bool
	err := c.Read(func(v *store.View) (err error) {
		change.Number, err = changeable(c, v, id)
		s, _ := outbox.FindEndpoint(v, c.Actor().Tenant, change.Number)
		staysStopped = change.URL == "" && s.Stopped(v, store.TimeOf(c.Time()))
		return cmp.Or(err, checkHolder(v, &s, &change))
	})
	if err != nil {
		return webhookView{}, err
	}
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return webhookView{}, err
	}
	if change.URL != "" {
		change.URL = key.Seal(change.URL)
	}
	if change.Secret != "" {
		change.Secret = key.Seal(change.Secret)
	}
	s, err := outbox.ChangeEndpoint.Submit(c, a.Proposer, change)
	view := showWebhook(&s, key.Text(s.URL))
	view.Stopped = staysStopped
	if change.Secret != "" {
		// If the Idempotency-Key is repeated, this is the secret that the first request generated.
		view.Secret = key.Text(s.Secret)
	}
	return view, blameID(err)
}

type webhookChange struct {
	webhookID
	URL   string   `json:"url" validate:"max=2000"`
	Types []string `json:"types" null:"strict" validate:"max=32" doc:"Replaces the types. * stands for all but party.updated and screening.updated"`
}

// Check refuses an unknown type, and a request that changes nothing.
func (r *webhookChange) Check() *api.Violation {
	if r.URL == "" && r.Types == nil {
		return &api.Violation{Field: "url", Reason: "or types must be given"}
	}
	return checkWebhookTypes(r.Types)
}

func (a *area) changeWebhook(c *api.Call, in webhookChange) (out webhookView, err error) {
	change := outbox.Endpoint{URL: in.URL}
	if in.URL != "" {
		err = a.checkTarget(in.URL)
	}
	if err == nil && in.Types != nil {
		change.Events, err = a.storedTypes(c, in.Types, false)
	}
	if err != nil {
		return out, err
	}
	return a.changeEndpoint(c, in.webhookID, change)
}

type secretRotation struct {
	webhookID
	OverlapSeconds *int64 `json:"overlapSeconds" null:"strict" validate:"omitempty,min=0,max=604800" doc:"How long the old secret goes on signing. A day unless given"`
}

func (a *area) rotateSecret(c *api.Call, in secretRotation) (webhookView, error) {
	if in.OverlapSeconds == nil {
		in.OverlapSeconds = new(int64(outbox.SecretOverlap / store.Second))
	}
	return a.changeEndpoint(c, in.webhookID, outbox.Endpoint{Secret: newSecret(), OverlapSeconds: in.OverlapSeconds})
}

type resendRequest struct {
	webhookID
	From    *string `json:"from" null:"strict" validate:"omitempty,max=200" doc:"The id of the first event to send. It may be older than the webhook"`
	Through *string `json:"through" null:"strict" validate:"omitempty,max=200" doc:"The id of the last event to send. Without it, all later ones are sent"`

	from, through store.Time
}

// Check parses the event ids in from and through. It accepts through only together with a from that is not later.
func (r *resendRequest) Check() (violation *api.Violation) {
	r.from, violation = parseBound("from", r.From)
	if violation != nil {
		return violation
	}
	r.through, violation = parseBound("through", r.Through)
	if violation == nil && r.Through != nil && (r.From == nil || r.through < r.from) {
		return &api.Violation{Field: "through", Reason: "must be sent together with from, and must not be an earlier event than from"}
	}
	return violation
}

// parseBound parses the event id at one end of the range to resend, and returns zero if it is left out. It rejects an empty id:
// a client's unset variable would otherwise leave that end open, and select all events.
func parseBound(field string, id *string) (store.Time, *api.Violation) {
	switch {
	case id == nil:
		return 0, nil
	case *id == "":
		return 0, &api.Violation{Field: field, Reason: "must be the id of an event, or left out"}
	}
	return parseEventID(field, *id)
}

// span returns the range of events to resend, with both named events included. It returns nil if the request has no from, which
// asks for a retry of the failed events instead.
func (r *resendRequest) span(v *store.View) *webhook.Span {
	if r.From == nil {
		return nil
	}
	span := webhook.Span{After: book.PositionAt(v, max(0, r.from-1)), Until: book.End}
	if r.Through != nil {
		span.Until = book.PositionAt(v, r.through)
	}
	return &span
}

func (a *area) resendEvents(c *api.Call, in resendRequest) (api.Empty, error) {
	var resending webhook.Resending
	err := read(c, func(v *store.View, l book.Ledger) (err error) {
		resending.Number, err = changeable(c, v, in.webhookID)
		if err != nil || resending.Number == 0 {
			return err
		}
		for _, at := range [...]store.Time{in.from, in.through} {
			if err := checkEventExists(c, v, l, at); err != nil {
				return err
			}
		}
		resending.Span = in.span(v)
		return nil
	})
	if err == nil {
		_, err = webhook.Resend.Submit(c, a.Proposer, resending)
	}
	return api.Empty{}, blameID(err)
}
