package customers

import (
	"cmp"
	"crypto/rand"
	"slices"

	"coffer/fsm"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/api"
	"coffer/http/api/egress"
	"coffer/http/api/personal"
	"coffer/http/mypayverse/wire"
	"coffer/store"
)

func (a *area) settingRoutes() []api.Route {
	return []api.Route{api.Patch("/{id}", a.configure, api.Spec{
		Summary:     "Change settings",
		Description: "Null unsets. What makes theft easier happens when a second owner sends the same within 24 hours.",
		Rejections:  treasury.Configure.Rejects, NotFound: access.ErrNoCustomer, Words: wire.NoData,
	})}
}

type settingsRequest struct {
	named
	Name           api.Optional[string]       `json:"name,omitzero" validate:"max=200" mod:"trim"`
	Vault          api.Optional[wire.Address] `json:"vaultContractAddress,omitzero"`
	Admin          api.Optional[wire.Address] `json:"adminAddress,omitzero"`
	RPC            api.Optional[string]       `json:"rpcUrl,omitzero" validate:"max=2000,http_url" mod:"trim"`
	Token          api.Optional[wire.Address] `json:"tokenAddress,omitzero" doc:"Can be set once"`
	AutoLimit      api.Optional[api.JSON]     `json:"autoLimit,omitzero" holds:"number string null" doc:"0 to 100 tokens"`
	DailyUserLimit api.Optional[api.JSON]     `json:"dailyUserLimit,omitzero" holds:"number string null" doc:"Tokens without approval, of one user in a UTC day"`
	DailyLimit     api.Optional[api.JSON]     `json:"dailyLimit,omitzero" holds:"number string null" doc:"Likewise of all users"`
	Destinations   []wire.Address             `json:"destinations,omitzero" validate:"max=1000" doc:"If not empty, the only addresses that can be paid"`
	SweepMinimum   api.Optional[api.JSON]     `json:"sweepMinimum,omitzero" holds:"number string null" doc:"Tokens from which a wallet is swept by itself"`
	Paused         *bool                      `json:"paused,omitzero"`
	Webhook        api.Optional[string]       `json:"webhookUrl,omitzero" validate:"max=2000" mod:"trim"`
	Hot            api.JSON                   `json:"hotwalletAddress,omitzero" holds:"string" doc:"Refused: see rotate"`
	HotKey         api.JSON                   `json:"hotwalletPvtKey,omitzero" holds:"string" doc:"Refused: see rotate"`
}

// AcceptsUnknown lets nothing stand in the way of a pause.
func (in *settingsRequest) AcceptsUnknown([]string) bool { return in.Paused != nil && *in.Paused }

func (in *settingsRequest) fault(m *mode) error {
	switch {
	case in.Name.Set && in.Name.Value == "":
		return api.Invalid(treasury.Name, wire.Required)
	case in.RPC.Null:
		return api.Invalid(treasury.RPC, wire.Required)
	case in.Webhook.Value != "" && !egress.Admits(in.Webhook.Value, m.privateTargets):
		return api.Invalid(treasury.Webhook, "must be a public https URL")
	case in.Hot != nil:
		return treasury.ErrFixed.With(fsm.Text("field", "hotwalletAddress"))
	case in.HotKey != nil:
		return treasury.ErrFixed.With(fsm.Text("field", "hotwalletPvtKey"))
	}
	return nil
}

// change has its URLs still in clear.
func (in *settingsRequest) change() (c treasury.Change, err error) {
	tokens := func(field string, member api.Optional[api.JSON]) hotwallet.Tokens {
		value, fault := wire.Tokens(field, note(&c, field, member))
		err = cmp.Or(err, fault)
		return value
	}
	c.Profile = treasury.Profile{
		ID: in.ID, Name: note(&c, treasury.Name, in.Name), Webhook: note(&c, treasury.Webhook, in.Webhook),
		Vault: string(note(&c, treasury.Vault, in.Vault)), Admin: string(note(&c, treasury.Admin, in.Admin)),
	}
	c.Settings = hotwallet.Settings{
		RPC: note(&c, treasury.RPC, in.RPC), Token: string(note(&c, treasury.Token, in.Token)),
		AutoLimit: tokens(treasury.AutoLimit, in.AutoLimit), DailyUserLimit: tokens(treasury.DailyUserLimit, in.DailyUserLimit),
		DailyLimit: tokens(treasury.DailyLimit, in.DailyLimit), SweepMinimum: tokens(treasury.SweepMinimum, in.SweepMinimum),
	}
	if in.Destinations != nil {
		c.Fields = append(c.Fields, treasury.Destinations)
	}
	for _, to := range in.Destinations {
		if !slices.Contains(c.Settings.Destinations, string(to)) {
			c.Settings.Destinations = append(c.Settings.Destinations, string(to))
		}
	}
	if in.Paused != nil {
		c.Fields, c.Paused = append(c.Fields, treasury.Paused), *in.Paused
	}
	return c, err
}

// note names a member in a change if it was sent, and returns its value.
func note[T any](c *treasury.Change, field string, member api.Optional[T]) T {
	if member.Set {
		c.Fields = append(c.Fields, field)
	}
	return member.Value
}

func (a *area) configure(c *api.Call, in settingsRequest) (out wire.Reply[customer], err error) {
	change, err := in.change()
	key, keyErr := a.Personal.Of(c, "")
	fingerprint, hashErr := a.Personal.Hash(c, personal.Facts, string(store.Encode(&change)))
	rpc, rpcErr := a.Personal.Hash(c, personal.Facts, in.RPC.Value)
	if err := cmp.Or(in.fault(a.mode()), err, keyErr, hashErr, rpcErr); err != nil {
		return out, err
	}
	drawn := "whsec_" + rand.Text()
	change.Fingerprint, change.Profile.RPCHash, change.BuiltIn = fingerprint, rpc, a.mode().builtIn(in.RPC.Value)
	change.Settings.RPC, change.Profile.Webhook, change.Secret = key.Seal(in.RPC.Value), key.Seal(in.Webhook.Value), key.Seal(drawn)
	done, err := treasury.Configure.Submit(c, a.Proposer, change)
	shown := customerOf(done.Customer, key.Text)
	if in.Webhook.Value != "" && done.Customer.Profile.Webhook == change.Profile.Webhook { // else the request is repeated
		shown.WebhookSecret = drawn
	}
	return wire.Agreed(done.Waiting, shown), err
}
