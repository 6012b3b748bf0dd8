package api

import (
	"coffer/fsm"
	"coffer/store"
)

// HealthRequests is how many requests a minute one address may send to a HealthRoute. The route has the rate class
// RatePublic.
const HealthRequests = 600

// Health is the response of a HealthRoute.
type Health struct {
	Status string `json:"status" validate:"oneof=ok"`
	Time   Time   `json:"time" doc:"By the clock of this node"`
}

// HealthRoute returns a GET /health route, for an API whose contract does not define one.
func HealthRoute() Route {
	answer := func(c *Call, _ Empty) (Health, error) {
		err := c.Read(func(*store.View) error { return nil })
		return Health{Status: "ok", Time: Time(store.TimeOf(c.Time()))}, err
	}
	return Get("/health", answer, Spec{
		Summary: "Liveness", Operation: "getHealth", Auth: Public, Read: fsm.Stale, Rate: RatePublic,
		Description: "With Coffer-Consistency: linearizable it also needs a majority of the cluster.",
	})
}
