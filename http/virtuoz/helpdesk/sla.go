package helpdesk

import (
	"cmp"

	"coffer/fsm/product/virtuoz/ticket"
	"coffer/http/api"
	"coffer/store"
)

type serviceLevel struct {
	FirstReply serviceClock `json:"first_reply"`
	Resolution serviceClock `json:"resolution"`
}

type serviceClock struct {
	DueAt api.Time     `json:"due_at"`
	State ticket.State `json:"state" validate:"oneof=running paused met breached"`
}

func serviceLevelOf(t *ticket.Ticket, now store.Time) serviceLevel {
	show := func(c ticket.Clock) serviceClock { return serviceClock{api.Time(c.DueAt), c.State} }
	return serviceLevel{show(t.FirstReply(now)), show(t.Resolution(now))}
}

type slaRequest struct {
	Priority  ticket.Priority `json:"priority" validate:"required,oneof=low normal high urgent"`
	CreatedAt api.Time        `json:"created_at" validate:"required"`
	Now       api.Time        `json:"now" doc:"The present by default"`
}

// Check refuses due dates that RFC 3339 cannot write.
func (r *slaRequest) Check() *api.Violation {
	if year := r.CreatedAt.Store().Std().Year(); year < 1 || year >= 9999 {
		return &api.Violation{Field: "created_at", Reason: "must be in the years 1 to 9998"}
	}
	return nil
}

// computeSLA reads nothing but that the session holds.
func computeSLA(c *api.Call, in slaRequest) (serviceLevel, error) {
	t := ticket.Ticket{Priority: in.Priority, Status: ticket.Open, CreatedAt: in.CreatedAt.Store()}
	return serviceLevelOf(&t, cmp.Or(in.Now.Store(), store.TimeOf(c.Time()))), c.Read(func(*store.View) error { return nil })
}
