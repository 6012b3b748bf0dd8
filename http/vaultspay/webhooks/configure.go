package webhooks

import (
	"cmp"
	"crypto/rand"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/product/vaultspay/client"
	"coffer/http/api"
	"coffer/http/api/egress"
	"coffer/http/vaultspay/webhooks/letter"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (a *area) configureRoutes() []api.Route {
	return []api.Route{
		api.Post("/endpoints", a.add, api.Spec{
			Summary: "Add an endpoint, which gets a ping", Scope: wire.Admin,
			Description: "Events come at least once, in order per card and per account, and are tried for three days. " +
				"VaultsPay-Signature is t=SECONDS,v1=HEX, the HMAC-SHA-256 of t, a dot and the body. " +
				"The credential also needs the scope read, and the endpoint stops when that credential ends.",
			Rejections: fsm.Rejections{errURLRefused, outbox.ErrTooMany, outbox.ErrSecondDecider},
		}),
		api.Patch("/endpoints/{id}", a.change, api.Spec{
			Summary: "Change an endpoint", Scope: wire.Admin, Rejections: outbox.ChangeEndpoint.Rejects.And(errURLRefused),
			Description: "A credential that sends url, even the present one, takes the endpoint over. It also needs the scope read.",
		}),
		api.Post("/endpoints/{id}/rotate", a.rotate, api.Spec{
			Summary: "Change the signing secret; for 24 hours both sign", Scope: wire.Admin, Rejections: unknownEndpoint,
		}),
		api.Delete("/endpoints/{id}", a.remove, api.Spec{Summary: "Remove an endpoint", Scope: wire.Admin, Rejections: unknownEndpoint, Unknown: api.AcceptUnknown}),
	}
}

const defaultTimeoutMillis = 2000

// Options are what a new endpoint may leave out.
type Options struct {
	Events      []string             `json:"events" null:"strict" validate:"max=32" doc:"Types, or * for all but card.authorization.request"`
	Description api.Optional[string] `json:"description" validate:"min=1,max=120"`
	Enabled     api.Optional[bool]   `json:"enabled"`
	TimeoutMs   api.Integer          `json:"timeoutMs" validate:"min=200,max=2000" doc:"For decisions; 2000 at first"`
	OnTimeout   api.Optional[string] `json:"onTimeout" validate:"oneof=DECLINE APPROVE" doc:"For decisions; DECLINE at first"`
}

// Check refuses a misspelt type, of which the endpoint would never hear.
func (o *Options) Check() *api.Violation {
	unknown := func(kind string) bool {
		return kind != outbox.AllTypes && kind != outbox.DecisionRequest && !slices.Contains(letter.Webhooks.Types, kind)
	}
	if o.Events != nil && len(o.Events) == 0 || slices.ContainsFunc(o.Events, unknown) {
		return &api.Violation{Field: "events", Reason: "must be a list of event types, or *"}
	}
	return nil
}

func (o *Options) endpoint(url string) outbox.Endpoint {
	return outbox.Endpoint{
		URL: url, Events: o.Events, TimeoutMillis: o.TimeoutMs.Value,
		SetDescription: o.Description.Set, Description: o.Description.Value,
		SetEnabled: o.Enabled.Given(), Enabled: o.Enabled.Value,
		SetOnTimeout: o.OnTimeout.Given(), ApproveOnTimeout: o.OnTimeout.Value == approve,
	}
}

// OwnSecret is a signing secret that the app may choose itself.
type OwnSecret struct {
	Secret api.Optional[string] `json:"secret" validate:"min=16,max=128"`
}

func (s OwnSecret) orDrawn() string { return cmp.Or(s.Secret.Value, "whsec_"+rand.Text()) }

type addRequest struct {
	URL string `json:"url" validate:"required,url,max=2000"`
	OwnSecret
	Options
}

type endpointWithSecret struct {
	Endpoint
	SigningSecret string `json:"signing_secret,omitzero" doc:"Shown this once"`
}

func (a *area) add(c *api.Call, in addRequest) (endpointWithSecret, error) {
	e := in.endpoint(in.URL)
	e.Surface, e.Secret, e.TimeoutMillis = wire.Surface, in.orDrawn(), cmp.Or(e.TimeoutMillis, defaultTimeoutMillis)
	return a.submit(c, outbox.AddEndpoint, e)
}

type changeRequest struct {
	wire.ByID
	URL api.Optional[string] `json:"url" validate:"url,max=2000"`
	Options
}

// AcceptsUnknown lets nothing stand in the way of switching the endpoint off.
func (in *changeRequest) AcceptsUnknown([]string) bool {
	return in.Enabled.Given() && !in.Enabled.Value
}

func (a *area) change(c *api.Call, in changeRequest) (Endpoint, error) {
	e := in.endpoint(in.URL.Value)
	e.Number = uint64(in.ID)
	out, err := a.submit(c, outbox.ChangeEndpoint, e)
	return out.Endpoint, err
}

type rotateRequest struct {
	wire.ByID
	OwnSecret
}

func (a *area) rotate(c *api.Call, in rotateRequest) (endpointWithSecret, error) {
	return a.submit(c, outbox.ChangeEndpoint, outbox.Endpoint{Number: uint64(in.ID), Secret: in.orDrawn()})
}

// submit takes an endpoint whose texts are still in the clear to the log.
func (a *area) submit(c *api.Call, command fsm.Command[outbox.Endpoint, outbox.Subscription], e outbox.Endpoint) (out endpointWithSecret, err error) {
	if e.URL != "" && !egress.Admits(e.URL, *a.privateTargets()) {
		return out, errURLRefused
	}
	if e.URL != "" {
		if err := a.checkReads(c); err != nil {
			return out, err
		}
	}
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return out, err
	}
	e.URL, e.Secret, e.Description = key.Seal(e.URL), key.Seal(e.Secret), key.Seal(e.Description)
	s, err := command.Submit(c, a.Proposer, e)
	if err != nil {
		return out, err
	}
	v := a.Latest()
	defer v.Close()
	out.Endpoint = showEndpoint(v, c, s, key.Text)
	if s.Secret == e.Secret { // else it has not changed, or the request is repeated
		out.SigningSecret = key.Text(s.Secret)
	}
	return out, nil
}

// checkReads refuses a credential that may not read, because whoever chooses the URL gets the events.
func (a *area) checkReads(c *api.Call) error {
	v := a.Latest() // A local read is enough, because the scopes of a credential never change.
	defer v.Close()
	if legacyChoosesURLsWithoutRead(v) {
		return nil
	}
	credential, _ := identity.FindKey(v, store.ID(c.Actor().ID))
	return client.Permit(credential, wire.Read)
}

func (a *area) remove(c *api.Call, in wire.ByID) (wire.Deleted, error) {
	_, err := outbox.RemoveEndpoint.Submit(c, a.Proposer, outbox.Endpoint{Number: uint64(in.ID)})
	return wire.Deleted{ID: uint64(in.ID), Deleted: true}, err
}
