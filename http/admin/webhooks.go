package admin

import (
	"errors"
	"net/http"
	"net/url"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/store"
)

var errUnfitKey = api.Invalid("key", "must be a working key of this ledger with the scope read, and with the scope screening if the webhook gets "+
	"events of screening; to see the keys, run coffer ledger key list LEDGER")

func (a *area) webhookRoutes() []api.Route {
	spec := func(summary string, rejections ...*fsm.Rejection) api.Spec {
		return api.Spec{Summary: summary, Auth: api.Require(operator), Status: http.StatusOK, Rejections: rejections}
	}
	return []api.Route{
		api.Get("/ledgers/{name}/webhooks", a.ledgerWebhooks, spec("The webhooks of a ledger, oldest first", book.ErrNoLedger)),
		api.Post("/ledgers/{name}/webhooks/{id}/hand-over", a.handOverWebhook, spec("Give a webhook to a key", fsm.ErrNotPermitted, outbox.ErrNoSubscription)),
		api.Post("/ledgers/{name}/webhooks/{id}/remove", a.removeWebhook, spec("End a webhook", webhook.Remove.Rejects...)),
	}
}

// Webhook describes a webhook of a ledger. It has only the host of the URL, because the rest may be a secret.
type Webhook struct {
	Ledger  string   `json:"ledger"`
	ID      string   `json:"id"`
	Host    string   `json:"host"`
	Key     store.ID `json:"keyId,omitempty" doc:"The key with which it stops. A webhook from before version 7 has none"`
	Stopped bool     `json:"stopped"`
	Waiting int64    `json:"waiting" doc:"How many events have not arrived"`
}

// Webhooks is the response that lists the webhooks of a ledger, oldest first.
type Webhooks struct {
	Items []Webhook `json:"items"`
}

func (a *area) webhookOf(c *api.Call, v *store.View, s *outbox.Subscription) Webhook {
	shown := Webhook{Ledger: s.Tenant, ID: webhook.ID(s), Key: s.Holder, Stopped: s.Stopped(v, store.TimeOf(c.Time())), Waiting: outbox.Backlog(v, s.ID)}
	if target, err := url.Parse(a.Personal.In(v).Text(s.URL)); err == nil {
		shown.Host = target.Host
	}
	if p, found := webhook.ProgressOf(v, s.ID); found {
		shown.Waiting += p.Backlog(v).Events
	}
	return shown
}

func (a *area) webhooksOf(c *api.Call, v *store.View, ledger string) []Webhook {
	all := []Webhook{}
	for _, s := range slices.Backward(outbox.Endpoints(v, ledger)) {
		if s.Surface == book.Platform {
			all = append(all, a.webhookOf(c, v, &s))
		}
	}
	return all
}

// webhooksAfterRevoking returns the webhooks that a revocation has stopped, and those without a key, which the revoked key may
// have added. It reads this node's own state, so that a revocation never waits for it.
func (a *area) webhooksAfterRevoking(c *api.Call, key *identity.Key) (affected []Webhook) {
	// The key is revoked by now, and a failure here must not say otherwise. The alarm still tells of a stopped webhook.
	_ = a.Services.Reader.Read(c, fsm.Stale, func(v *store.View) error {
		for _, w := range a.webhooksOf(c, v, key.Tenant) {
			w.Stopped = w.Key == key.ID
			if w.Stopped || w.Key == "" {
				affected = append(affected, w)
			}
		}
		return nil
	})
	return affected
}

func (a *area) ledgerWebhooks(c *api.Call, in ledgerName) (out Webhooks, err error) {
	err = c.Read(func(v *store.View) error {
		if _, found := book.Find(v, in.Name); !found {
			return book.ErrNoLedger.With(fsm.Text("name", in.Name))
		}
		out.Items = a.webhooksOf(c, v, in.Name)
		return nil
	})
	return out, err
}

type webhookName struct {
	ledgerName
	ID string `path:"id" validate:"max=200"`
}

// NewWebhookKey is the request that hands a webhook over.
type NewWebhookKey struct {
	Key store.ID `json:"key" validate:"required,max=200"`
}

type handOverRequest struct {
	webhookName
	NewWebhookKey
}

func (a *area) handOverWebhook(c *api.Call, in handOverRequest) (Webhook, error) {
	s, err := webhook.HandOver.Submit(c, a.Proposer, webhook.Handing{Ledger: in.Name, Number: webhook.NumberOf(in.ID), Key: in.Key})
	if errors.Is(err, identity.ErrNoKey) || errors.Is(err, identity.ErrScopeMissing) {
		return Webhook{}, errUnfitKey
	}
	return a.changedWebhook(c, &s, err)
}

func (a *area) removeWebhook(c *api.Call, in webhookName) (Webhook, error) {
	s, err := webhook.Remove.Submit(c, a.Proposer, webhook.Removal{Ledger: in.Name, Number: webhook.NumberOf(in.ID)})
	return a.changedWebhook(c, &s, err)
}

func (a *area) changedWebhook(c *api.Call, s *outbox.Subscription, err error) (Webhook, error) {
	if err != nil {
		return Webhook{}, err
	}
	var shown Webhook
	err = a.Services.Reader.Read(c, fsm.Stale, func(v *store.View) error {
		shown = a.webhookOf(c, v, s)
		return nil
	})
	return shown, err
}
