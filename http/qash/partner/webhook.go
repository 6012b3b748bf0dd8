package partner

import (
	"crypto/rand"

	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/qash/wire"
)

func (a *area) webhookRoutes() []api.Route {
	return []api.Route{api.Put("/webhook", a.setWebhook, api.Spec{
		Summary: "Set the address of events, and get a new signing secret", Auth: wire.Partner,
		Description: "Events are user.status_changed, kyc.updated, transaction.completed, payout.completed, payout.failed, payout.updated and settlement.funded: " +
			"{id, type, createdAt, data}, tried for three days. X-Qash-Signature is t=SECONDS,v1=HEX, the HMAC-SHA256 of t, a dot and the body. " +
			"For a day after a change, X-Qash-Signature-Previous is that of the secret before. " +
			"The webhook stops when this key is revoked, and its events wait until another key sets the address.",
	})}
}

type webhookRequest struct {
	URL api.Optional[string] `json:"url" validate:"http_url,max=2000" doc:"Null ends the events"`
}

// AcceptsUnknown lets nothing stand in the way of ending the webhook.
func (in *webhookRequest) AcceptsUnknown([]string) bool { return in.URL.Null }

// Check wants the member: a misspelt one must not end the events.
func (in *webhookRequest) Check() *api.Violation {
	if !in.URL.Set {
		return &api.Violation{Field: "url", Reason: "is required"}
	}
	return nil
}

type webhook struct {
	URL           api.Optional[string] `json:"url"`
	SigningSecret string               `json:"signingSecret,omitzero" doc:"Shown this once"`
}

func (a *area) setWebhook(c *api.Call, in webhookRequest) (wire.Data[webhook], error) {
	out := webhook{URL: in.URL}
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return wire.OK(out), err
	}
	drawn := "whsec_" + rand.Text()
	target := outbox.Subscribe{Surface: wire.Surface, URL: key.Seal(in.URL.Value), Secret: key.Seal(drawn)}
	s, err := outbox.SetTarget.Submit(c, a.Proposer, target)
	if s.Secret == target.Secret { // else it has ended, or the request is repeated
		out.SigningSecret = drawn
	}
	return wire.OK(out), err
}
