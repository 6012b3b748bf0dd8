// Package places lists countries, states and cities (contract, section 4).
package places

import (
	"coffer/fsm"
	"coffer/http/api"
	"coffer/http/vaultspay/atlas"
	"coffer/http/vaultspay/person"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

// New makes the area.
func New(api.Services) []api.Area {
	spec := func(summary string, rejections ...*fsm.Rejection) api.Spec {
		return api.Spec{Summary: summary, Description: atlas.Credit, Scope: wire.Read, Rejections: rejections}
	}
	return []api.Area{wire.Area("places", "/us/api/v1", "Places", nil, []api.Route{
		api.Get("/countries", countries, spec("List all countries")),
		api.Get("/states/{countryId}", states, spec("List the states of a country", wire.ErrNotFound)),
		api.Get("/cities/{stateId}", cities, spec("List the cities of a state", wire.ErrNotFound)),
	})}
}

// vouch checks that the caller's credential still holds, as every read of state does.
func vouch(c *api.Call) error { return c.Read(func(*store.View) error { return nil }) }

func countries(c *api.Call, _ wire.Unpaged) ([]atlas.Country, error) {
	return atlas.Countries(), vouch(c)
}

type statesRequest struct {
	wire.Unpaged
	Country wire.PathID `path:"countryId"`
}

type stateView struct {
	atlas.Place
	CountryID uint64 `json:"countryId"`
}

func states(c *api.Call, in statesRequest) (out []stateView, err error) {
	country, ok := atlas.FindCountry(uint64(in.Country))
	if !ok {
		return nil, wire.ErrNotFound
	}
	for _, state := range atlas.States(country) {
		out = append(out, stateView{state, country.ID})
	}
	return out, vouch(c)
}

type citiesRequest struct {
	wire.Unpaged
	State wire.PathID `path:"stateId"`
}

type cityView struct {
	atlas.Place
	Country person.Named `json:"country"`
	State   person.Named `json:"state"`
}

func cities(c *api.Call, in citiesRequest) (out []cityView, err error) {
	state, ok := atlas.FindState(uint64(in.State))
	if !ok {
		return nil, wire.ErrNotFound
	}
	country, _ := atlas.FindCountry(state.Parent)
	for _, city := range atlas.Cities(state) {
		out = append(out, cityView{city, person.Named{ID: country.ID, Name: country.Name}, person.Named{ID: state.ID, Name: state.Name}})
	}
	return out, vouch(c)
}
