package rules

import (
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

type controls struct {
	AllowedMCCs      []string `json:"mccAllowlist" null:"strict" validate:"max=200,dive,number,len=4"`
	BlockedMCCs      []string `json:"mccBlocklist" null:"strict" validate:"max=200,dive,number,len=4"`
	AllowedCountries []string `json:"countryAllowlist" null:"strict" validate:"max=200,dive,iso3166_1_alpha3"`
	BlockedCountries []string `json:"countryBlocklist" null:"strict" validate:"max=200,dive,iso3166_1_alpha3"`
	AllowedMerchants []string `json:"merchantAllowlist" null:"strict" validate:"max=200,dive,printascii,min=1,max=120" doc:"Acceptor ids"`
	BlockedMerchants []string `json:"merchantBlocklist" null:"strict" validate:"max=200,dive,printascii,min=1,max=120"`
}

type controlsQuery struct {
	Card wire.ID `query:"cardId" doc:"Without it those of every card of the app"`
}

func showControls(c *api.Call, in controlsQuery) (controls, error) {
	return withCard(c, in.Card, func(v *store.View, card *issuing.Card) (controls, error) {
		set := clearing.ControlsOf(v, c.Actor().Tenant, card.Lineage)
		return controls{
			set.Categories.Allowed.Entries(), set.Categories.Blocked.Entries(), set.Countries.Allowed.Entries(), set.Countries.Blocked.Entries(),
			set.Acceptors.Allowed.Entries(), set.Acceptors.Blocked.Entries(),
		}, nil
	})
}

type controlsRequest struct {
	Card wire.ID `json:"cardId,omitempty" null:"strict" doc:"Without it they hold for every card of the app, beside its own"`
	controls
}

func control(allowed, blocked []string) clearing.Control {
	return clearing.Control{Allowed: clearing.ListOf(allowed...), Blocked: clearing.ListOf(blocked...)}
}

func (a *area) setControls(c *api.Call, in controlsRequest) (controls, error) {
	_, err := clearing.SetControls.Submit(c, a.Proposer, clearing.NewControls{Card: uint64(in.Card), Controls: clearing.Controls{
		Categories: control(in.AllowedMCCs, in.BlockedMCCs), Countries: control(in.AllowedCountries, in.BlockedCountries),
		Acceptors: control(in.AllowedMerchants, in.BlockedMerchants),
	}})
	return in.controls, err
}
