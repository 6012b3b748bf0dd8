package access

import (
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/client"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (d *Door) credentialRoutes() []api.Route {
	return []api.Route{
		api.Post("/credentials", d.createCredential, api.Spec{
			Summary: "Create a credential", Scope: wire.Admin, Rejections: client.CreateCredential.Rejects,
			Description: "In production, the operator's staff approve a credential with the scope network, and one of the first app that can " +
				"send money or work with cards. The request gets the code 1205 until then. Send the same request again within seven days of the approval. " +
				"Such a credential can only replace itself, with replace-credential.",
		}),
		api.Get("/credentials", d.listCredentials, api.Spec{Summary: "List credentials", Scope: wire.Admin}),
		api.Delete("/credentials/{id}", d.deleteCredential, api.Spec{
			Summary: "Delete a credential", Scope: wire.Admin, Rejections: client.DeleteCredential.Rejects, Unknown: api.AcceptUnknown,
		}),
	}
}

type credentialView struct {
	ID         uint64    `json:"id"`
	Name       string    `json:"name"`
	ClientID   string    `json:"clientId"`
	Scopes     []string  `json:"scopes"`
	ExpiresAt  wire.Time `json:"expiresAt" nullable:"true"`
	LastUsedAt wire.Time `json:"lastUsedAt" nullable:"true" doc:"For a login or a write, to five minutes"`
	CreatedAt  wire.Time `json:"createdAt"`
	Secret     string    `json:"clientSecret,omitempty" doc:"Only in the first answer"`

	MustBeReplaced bool `json:"mustBeReplaced,omitzero" doc:"Only in the list. Staff may know the secret, so the credential is limited until it is replaced"`
}

// credentialOf shows the secret if it is the credential's: a repeated request has drawn another.
func (d *Door) credentialOf(c client.Credential, secret string) credentialView {
	k := &c.Key
	view := credentialView{c.Number, k.Name, string(k.ID), k.Scopes, wire.Time(k.ExpiresAt), wire.Time(k.LastUsed), wire.Time(k.CreatedAt), "", false}
	if d.Tokens.Matches(k.Hash, secret) {
		view.Secret = secret
	}
	if k.Hash == d.first() {
		view.ClientID = d.firstID
	}
	return view
}

type credentialRequest struct {
	Name      string    `json:"name" mod:"trim" validate:"required,max=120"`
	Scopes    []string  `json:"scopes" validate:"required,min=1,max=11,unique,dive,oneof=read issuing transfer reveal cardpage fulfilment kyc treasury network admin platform"`
	ExpiresAt wire.Time `json:"expiresAt" null:"strict"`
}

const secretPrefix = "vp_secret_"

func (d *Door) createCredential(c *api.Call, in credentialRequest) (credentialView, error) {
	if in.ExpiresAt != 0 && in.ExpiresAt.Store() <= store.TimeOf(c.Time()) {
		return credentialView{}, api.Invalid("expiresAt", "must be in the future")
	}
	secret, err := d.Tokens.New(secretPrefix, secretBytes)
	if err != nil {
		return credentialView{}, err
	}
	made, err := client.CreateCredential.Submit(c, d.Proposer, identity.NewKey{
		Name: in.Name, Scopes: in.Scopes, Hash: d.Tokens.Hash(secret), ExpiresAt: in.ExpiresAt.Store(),
	})
	return d.credentialOf(made, secret), err
}

func (d *Door) listCredentials(c *api.Call, in wire.Paging) (out wire.List[credentialView], err error) {
	err = c.Read(func(v *store.View) error {
		out = wire.Slice(v, in, client.Credentials(v, c.Actor().Tenant),
			func(row client.Credential) store.Time { return row.Key.CreatedAt },
			func(row client.Credential) credentialView {
				view := d.credentialOf(row, "")
				view.MustBeReplaced = row.Key.MustBeReplaced(v)
				return view
			})
		return nil
	})
	return out, err
}

func (d *Door) deleteCredential(c *api.Call, in wire.ByID) (deletedCredential, error) {
	out := d.describeDeletion(c, uint64(in.ID))
	_, err := client.DeleteCredential.Submit(c, d.Proposer, client.Deletion{Number: uint64(in.ID)})
	return out, err
}
