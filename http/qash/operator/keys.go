package operator

import (
	"net/http"

	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/qash/wire"
	"coffer/store"
)

func (a *area) keyRoutes() []api.Route {
	return []api.Route{
		api.Post("/partners/{partnerId}/keys", a.issueKey, api.Spec{
			Summary: "Issue a key pair", Auth: wire.Operator, Status: http.StatusCreated,
			Description: "In production, the pair can only replace itself, with POST /api/v1/partner/key/replace. " +
				"It needs a second person, unless it is the first key of a partner that has no money. " +
				"The request then gets 403 and stays pending for seven days. A colleague sends the same request with their own token, and gets the key.",
			Rejections: identity.IssuePartnerKey.Rejects, NotFound: identity.ErrNoPartner,
		}),
		api.Get("/partners/{partnerId}/keys", a.listKeys, api.Spec{Summary: "List keys without their secrets", Auth: wire.Operator, NotFound: identity.ErrNoPartner}),
		api.Delete("/partners/{partnerId}/keys/{keyId}", a.revokeKey, api.Spec{
			Summary: "Revoke a key", Auth: wire.Operator, Rejections: identity.RevokePartnerKey.Rejects, NotFound: identity.ErrNoKey,
			Description: "Tokens of users go on with another key of the partner.", Unknown: api.AcceptUnknown,
		}),
	}
}

// keyPair keeps the name under which generated clients know the response.
type keyPair wire.KeyPair

func (a *area) issueKey(c *api.Call, in ofPartner) (wire.Data[keyPair], error) {
	k, text, err := a.keys.Create(identity.NewKey{Scopes: []string{wire.Scope}}, func(n identity.NewKey) (identity.Key, error) {
		return identity.IssuePartnerKey.Submit(c, a.Proposer, identity.NewPartnerKey{Partner: in.Partner, Key: n})
	})
	return wire.OK(keyPair(wire.KeyPairOf(a.keys, &k, text))), err
}

type keyView struct {
	ID             store.ID `json:"keyId"`
	Key            string   `json:"apiKey"`
	CreatedAt      api.Time `json:"createdAt"`
	LastUsedAt     api.Time `json:"lastUsedAt" nullable:"true" doc:"For a write, to five minutes"`
	RevokedAt      api.Time `json:"revokedAt" nullable:"true"`
	MustBeReplaced bool     `json:"mustBeReplaced,omitzero" doc:"Staff may know the secret, so the key is limited until the partner replaces it"`
}

func (a *area) keyOf(k identity.Key) keyView {
	return keyView{ID: k.ID, Key: a.keys.Shown(k.ID), CreatedAt: api.Time(k.CreatedAt), LastUsedAt: api.Time(k.LastUsed), RevokedAt: api.Time(k.RevokedAt)}
}

type keyList struct {
	Keys []keyView `json:"keys"`
}

func (a *area) listKeys(c *api.Call, in ofPartner) (wire.Data[keyList], error) {
	var out keyList
	err := c.Read(func(v *store.View) error {
		if _, ok := identity.Partner(v, identity.Qash, in.Partner); !ok {
			return identity.ErrNoPartner
		}
		out.Keys, _ = api.List(identity.Keys(v, string(in.Partner), ""), identity.MaxKeys, func(k identity.Key) keyView {
			view := a.keyOf(k)
			view.MustBeReplaced = k.MustBeReplaced(v)
			return view
		})
		return nil
	})
	return wire.OK(out), err
}

type keyRequest struct {
	ofPartner
	Key store.ID `path:"keyId" validate:"id"`
}

func (a *area) revokeKey(c *api.Call, in keyRequest) (wire.Data[revokedKey], error) {
	k, err := identity.RevokePartnerKey.Submit(c, a.Proposer, identity.PartnerKey{Partner: in.Partner, Key: in.Key})
	return wire.OK(revokedKey{a.keyOf(k), a.webhookAfterRevoking(&k)}), err
}
