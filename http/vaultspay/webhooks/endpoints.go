package webhooks

import (
	"coffer/fsm"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

var unknownEndpoint = fsm.Rejections{outbox.ErrNoSubscription}

func (a *area) endpointRoutes() []api.Route {
	return []api.Route{
		api.Get("/endpoints", a.list, api.Spec{Summary: "List the endpoints", Scope: wire.Admin}),
		api.Get("/endpoints/{id}", a.get, api.Spec{Summary: "Show an endpoint", Scope: wire.Admin, Rejections: unknownEndpoint}),
		api.Get("/endpoints/{id}/deliveries", listAttempts, api.Spec{
			Summary: "List the attempts of 30 days to reach an endpoint", Scope: wire.Admin, Rejections: unknownEndpoint,
		}),
	}
}

// The values of onTimeout.
const (
	approve = "APPROVE"
	decline = "DECLINE"
)

// Endpoint is where an app hears of events.
type Endpoint struct {
	ID          uint64    `json:"id"`
	URL         string    `json:"url"`
	Events      []string  `json:"events"`
	Description *string   `json:"description"`
	Enabled     bool      `json:"enabled"`
	TimeoutMs   int64     `json:"timeoutMs"`
	OnTimeout   string    `json:"onTimeout"`
	CreatedAt   wire.Time `json:"createdAt"`
	Stopped     bool      `json:"stopped,omitzero" doc:"The credential that set its url has ended. Its events wait until another credential sets the url"`
}

func showEndpoint(v *store.View, c *api.Call, s outbox.Subscription, open func(string) string) Endpoint {
	e := Endpoint{s.Number, open(s.URL), s.Events, wire.OrNull(open(s.Description)), !s.Disabled, s.TimeoutMillis, decline, wire.Time(s.CreatedAt), false}
	e.Stopped = s.Stopped(v, store.TimeOf(c.Time()))
	if s.ApproveOnTimeout {
		e.OnTimeout = approve
	}
	return e
}

func (a *area) list(c *api.Call, in wire.Paging) (out wire.List[Endpoint], err error) {
	err = c.Read(func(v *store.View) error {
		people := a.Personal.In(v)
		out = wire.Slice(v, in, outbox.Endpoints(v, c.Actor().Tenant),
			func(s outbox.Subscription) store.Time { return s.CreatedAt },
			func(s outbox.Subscription) Endpoint { return showEndpoint(v, c, s, people.Text) })
		return nil
	})
	return out, err
}

func (a *area) get(c *api.Call, in wire.ByID) (out Endpoint, err error) {
	err = c.Read(func(v *store.View) error {
		s, ok := outbox.FindEndpoint(v, c.Actor().Tenant, uint64(in.ID))
		if !ok {
			return outbox.ErrNoSubscription
		}
		out = showEndpoint(v, c, s, a.Personal.In(v).Text)
		return nil
	})
	return out, err
}

type attemptQuery struct {
	wire.ByID
	Status string `query:"status" validate:"omitempty,oneof=PENDING DELIVERED DEAD"`
	wire.Paging
}

type attempt struct {
	ID         uint64    `json:"id"`
	EventID    string    `json:"eventId"`
	Type       string    `json:"type"`
	Attempt    int64     `json:"attempt"`
	Status     string    `json:"status" doc:"After this attempt; PENDING if it failed and was not the last"`
	HTTPStatus *int64    `json:"httpStatus" doc:"Null without an answer"`
	DurationMs int64     `json:"durationMs"`
	CreatedAt  wire.Time `json:"createdAt"`
}

var (
	statusWords = map[outbox.Status]string{outbox.Retrying: "PENDING", outbox.Delivered: "DELIVERED", outbox.Dead: "DEAD"}
	statuses    = map[string]outbox.Status{"PENDING": outbox.Retrying, "DELIVERED": outbox.Delivered, "DEAD": outbox.Dead}
)

func showAttempt(l outbox.Logged) attempt {
	return attempt{l.Number, string(l.Letter), l.Type, l.Attempt, statusWords[l.Status], wire.OrNull(l.Answer), l.DurationMillis, wire.Time(l.At)}
}

func listAttempts(c *api.Call, in attemptQuery) (out wire.List[attempt], err error) {
	err = c.Read(func(v *store.View) (err error) {
		s, ok := outbox.FindEndpoint(v, c.Actor().Tenant, uint64(in.ID))
		if !ok {
			return outbox.ErrNoSubscription
		}
		out, err = wire.Page(c, v, in.Paging, wire.Rows[outbox.Logged]{
			List: outbox.AttemptLog(s.ID, statuses[in.Status]),
			Get:  func(number uint64) outbox.Logged { return outbox.LoggedAt(v, number) },
			At:   func(l outbox.Logged) store.Time { return l.At },
		}, showAttempt)
		return err
	})
	return out, err
}
