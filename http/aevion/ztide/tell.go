package ztide

import (
	"slices"

	"coffer/fsm/identity/reputation"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/store"
)

type rankChange struct {
	UserID       store.ID `json:"userId"`
	Score        int64    `json:"score"`
	PreviousRank string   `json:"previousRank"`
	NewRank      string   `json:"newRank"`
}

// tellRank tells a user of another rank.
func tellRank(v *store.View, e outbox.Event) []api.Message {
	score, _ := e.Number("score")
	change := rankChange{UserID: e.Users[0], Score: score, PreviousRank: e.Text("previousRank"), NewRank: e.Text("newRank")}
	ladder := reputation.Ladder(v)
	step := func(id string) int {
		return slices.IndexFunc(ladder, func(r reputation.Rank) bool { return r.ID == id })
	}
	kind := "rank.demoted"
	if step(change.NewRank) > step(change.PreviousRank) {
		kind = "rank.promoted"
	}
	return []api.Message{{User: change.UserID, Type: kind, Data: change}}
}

// describedEvents are the webhooks of this package, for the OpenAPI document.
var describedEvents = []api.Event{
	{Name: "Rank", Summary: "A user has another rank", Data: rankChange{}, Types: []string{"rank.promoted", "rank.demoted"}},
}
