package customers

import (
	"cmp"
	"crypto/rand"
	"encoding/hex"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/mypayverse/wire"
	"coffer/http/service/evm"
	"coffer/store"
)

func (a *area) createRoutes() []api.Route {
	return []api.Route{api.Post("/create", a.create, api.Spec{
		Summary: "Open a customer with a hot wallet", Description: "For administrators. It never waits for the chain.\n\n" + rpcDescription,
		Rejections: treasury.Create.Rejects.And(wire.ErrNotAccepted), Accepts: []string{"adminPvtKey"},
	})}
}

// createRequest has no adminPvtKey: nothing needs it, so it is dropped unread.
type createRequest struct {
	Name   string       `json:"name" validate:"required,max=200" mod:"trim"`
	RPC    string       `json:"rpcUrl" validate:"required,max=2000,http_url" mod:"trim"`
	Token  wire.Address `json:"tokenAddress,omitempty"`
	Vault  wire.Address `json:"vaultContractAddress,omitempty"`
	Admin  wire.Address `json:"adminAddress,omitempty"`
	Hot    wire.Address `json:"hotwalletAddress,omitempty" doc:"Development only"`
	HotKey string       `json:"hotwalletPvtKey,omitempty" doc:"Development only"`
}

type created struct {
	ID store.ID `json:"customerId"`
}

func (a *area) create(c *api.Call, in createRequest) (out wire.Reply[created], err error) {
	key, keyErr := a.Personal.Of(c, "")
	rpc, hashErr := a.Personal.Hash(c, personal.Facts, in.RPC)
	if err := cmp.Or(keyErr, hashErr); err != nil {
		return out, err
	}
	id, mode := newID(), a.mode()
	hot, err := in.hotWallet(mode, a.derive(id, hotwallet.HotName(0)), key)
	if err != nil {
		return out, err
	}
	p, err := treasury.Create.Submit(c, a.Proposer, treasury.Creation{
		Profile: treasury.Profile{ID: id, Name: in.Name, Vault: string(in.Vault), Admin: string(in.Admin), RPCHash: rpc},
		Opening: hotwallet.Opening{BuiltIn: mode.builtIn(in.RPC), RPC: key.Seal(in.RPC), Token: string(in.Token), Hot: hot},
	})
	return wire.Success(created{p.ID}), err
}

func newID() store.ID {
	var bits [identity.ShortDigits / 2]byte
	_, _ = rand.Read(bits[:]) // it never fails
	return store.ID(hex.EncodeToString(bits[:]))
}

// hotWallet is the derived one, unless a developer brings their own (contract, section 4).
func (in *createRequest) hotWallet(m *mode, derived hotwallet.Key, key *secret.Key) (hotwallet.Key, error) {
	switch {
	case in.HotKey == "" && in.Hot == "":
		return derived, nil
	case m.production && in.HotKey != "":
		return derived, wire.ErrNotAccepted.With(fsm.Text("field", "hotwalletPvtKey"))
	case m.production:
		return derived, wire.ErrNotAccepted.With(fsm.Text("field", "hotwalletAddress"))
	case m.builtIn(in.RPC):
		derived.Address = cmp.Or(string(in.Hot), derived.Address)
		return derived, nil
	}
	address, err := evm.AddressOf(in.HotKey)
	switch {
	case err != nil && in.HotKey != "":
		return derived, api.Invalid("hotwalletPvtKey", "must be 64 hexadecimal digits")
	case in.Hot != "" && string(in.Hot) != address:
		return derived, api.Invalid("hotwalletAddress", "must be the address of hotwalletPvtKey")
	}
	return hotwallet.Key{Address: address, Sealed: key.Seal(in.HotKey)}, nil
}
