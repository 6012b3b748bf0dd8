package events

import (
	"coffer/fsm/product/virtuoz/history"
	"coffer/http/api"
)

// notification describes what feed.write sends.
type notification struct {
	Type     string    `json:"type"`
	At       api.Time  `json:"at"`
	Resource *resource `json:"resource" doc:"null for stream.ready and stream.reset"`
	Data     facts     `json:"data" doc:"Some types have further members, which are texts or integers"`
}

type resource struct {
	Type string `json:"type"`
	ID   string `json:"id"`
}

type facts struct {
	Status   string `json:"status,omitempty"`
	Amount   string `json:"amount,omitempty" doc:"A decimal number"`
	Currency string `json:"currency,omitempty"`
}

// streamed returns the events of the stream, for the OpenAPI document.
func streamed() map[string]any {
	events := map[string]any{"stream.ready": notification{}, "stream.reset": notification{}}
	for _, kind := range history.Kinds() {
		events[string(kind)] = notification{}
	}
	return events
}
