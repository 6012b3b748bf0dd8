package partner

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/qash/wire"
)

func (a *area) keyRoutes() []api.Route {
	return []api.Route{api.Post("/key/replace", a.replaceKey, api.Spec{
		Summary: "Replace the calling key pair by one whose secret only the partner knows", Auth: wire.AnyKey, Status: http.StatusCreated,
		ReplacesKey: true, Rejections: fsm.Rejections{identity.ErrKeyReplaced},
		Description: "The operator who issues a key pair sees its secret, so in production that pair can make no other call. The calling pair stops " +
			"working at once, and a repeat never shows the new secret. If the response is lost, ask the operator to revoke the new pair and to issue another.",
	})}
}

func (a *area) replaceKey(c *api.Call, _ struct{}) (wire.Data[wire.KeyPair], error) {
	k, text, err := a.keys.Replace(func(n identity.NewKey) (identity.Key, error) {
		return identity.ReplaceOwnKey.Submit(c, a.Proposer, n)
	})
	return wire.OK(wire.KeyPairOf(a.keys, &k, text)), err
}
