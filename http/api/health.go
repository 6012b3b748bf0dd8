package api

import (
	"coffer/fsm"
	"coffer/store"
)

// HealthRequests is how often in a minute one address may ask a HealthRoute. It has the class RatePublic.
const HealthRequests = 600

// Health is the answer of a HealthRoute.
type Health struct {
	Status string `json:"status" validate:"oneof=ok"`
	Time   Time   `json:"time" doc:"By the clock of this node"`
}

// HealthRoute is /health for a surface whose contract has no such route.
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
