package partner

import (
	"net/http"

	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/qash/wire"
)

func (a *area) keyRoutes() []api.Route {
	return []api.Route{api.Post("/key/replace", a.replaceKey, api.Spec{
		Summary: "Replace the calling key pair by one whose secret only the partner knows", Auth: wire.Partner, Status: http.StatusCreated,
		Description: "The operator who issues a key pair sees its secret, so call this before you pay money in. The calling pair stops working at once. " +
			"If the response is lost, ask the operator for another pair.",
	})}
}

func (a *area) replaceKey(c *api.Call, _ struct{}) (wire.Data[wire.KeyPair], error) {
	k, text, err := a.keys.Create(identity.NewKey{}, func(n identity.NewKey) (identity.Key, error) {
		return identity.ReplaceOwnKey.Submit(c, a.Proposer, n)
	})
	return wire.OK(wire.KeyPairOf(a.keys, &k, text)), err
}
