package access

import (
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/client"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
)

func (d *Door) replacementRoutes() []api.Route {
	replace := api.Post("/replace-credential", d.replaceCredential, api.Spec{
		Summary: "Replace a credential by one whose secret only the caller knows", Scope: wire.Login, Rejections: client.ReplaceCredential.Rejects,
		Description: "It takes the body of saas-login. In production, a credential that the operator's staff have issued or approved can make no other call. " +
			"The old credential and its tokens end at once, and a repeat never shows the new secret.",
	})
	reset := api.Post("/apps/{id}/reset-credentials", d.resetApp, api.Spec{
		Summary: "End all credentials of an app, and issue a new one", Scope: wire.Platform, Rejections: client.ResetApp.Rejects,
		Description: "This is for a partner who has lost the response to a replacement, or whose credential somebody else has replaced. In production, " +
			"the request gets the code 1205 until staff approve it. Send it again within seven days of the approval.",
	})
	return []api.Route{
		wire.Saying(wire.Words{client.ErrFirstApp: wire.InvalidState.At("clientId", "is the first credential; to replace it, change VAULTSPAY_CLIENT_SECRET")}, replace),
		wire.Saying(wire.Words{client.ErrFirstApp: wire.InvalidState.At("id", "is the first app; delete and create its credentials with the first credential")}, reset),
	}
}

func (d *Door) replaceCredential(c *api.Call, in loginRequest) (credentialView, error) {
	key, attempt, err := d.prove(c, in)
	if err != nil {
		return credentialView{}, err
	}
	secret, err := d.Tokens.New(secretPrefix, secretBytes)
	if err != nil {
		return credentialView{}, err
	}
	made, err := client.ReplaceCredential.Submit(c, d.Proposer, client.Replacement{App: wire.SessionOf(c).App, Key: key, Hash: d.Tokens.Hash(secret), Attempt: attempt})
	return d.credentialOf(made, secret), err
}

type resetRequest struct {
	wire.ByID
	Scopes []string `json:"scopes" null:"strict" validate:"omitempty,min=1,max=11,unique,dive,oneof=read issuing transfer reveal cardpage fulfilment kyc treasury network admin platform" doc:"All but treasury, network and platform unless given"`
}

func (d *Door) resetApp(c *api.Call, in resetRequest) (credentialView, error) {
	secret, err := d.Tokens.New(secretPrefix, secretBytes)
	if err != nil {
		return credentialView{}, err
	}
	credential := identity.NewKey{Scopes: scopesOfApp(in.Scopes), Hash: d.Tokens.Hash(secret)}
	made, err := client.ResetApp.Submit(c, d.Proposer, client.Reset{Number: uint64(in.ID), Credential: credential})
	return d.credentialOf(made, secret), err
}
