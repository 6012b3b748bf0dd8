package webhooks

import (
	"cmp"

	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/vaultspay/webhooks/letter"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (a *area) eventRoutes() []api.Route {
	return []api.Route{
		api.Get("/events", a.listEvents, api.Spec{Summary: "List the events of 30 days, oldest first", Scope: wire.Admin}),
		api.Post("/events/{id}/resend", a.resend, api.Spec{
			Summary: "Send an event again", Scope: wire.Admin, Rejections: outbox.ResendLetter.Rejects, NotFound: outbox.ErrNoLetter,
			Unknown: api.IgnoreUnknown,
		}),
	}
}

type eventQuery struct {
	Type string `query:"type" validate:"omitempty,printascii,max=120"`
	wire.Paging
}

type event struct {
	letter.Head
	Body api.JSON `json:"body" holds:"object null" doc:"As sent; null once its user is deleted"`
}

type archived struct {
	outbox.Archived
	letter outbox.Letter
}

func (a *area) listEvents(c *api.Call, in eventQuery) (out wire.List[event], err error) {
	err = c.Read(func(v *store.View) (err error) {
		people := a.Personal.In(v)
		out, err = wire.Page(c, v, in.Paging, wire.Rows[archived]{
			List: outbox.Archive(c.Actor().Tenant, in.Type), OldestFirst: true,
			Get: func(number uint64) (row archived) {
				row.Archived, row.letter = outbox.ArchivedAt(v, number)
				return row
			},
			At: func(row archived) store.Time { return row.At - row.At%store.Time(store.Second) }, // as it is shown
		}, func(row archived) event {
			return event{letter.HeadOf(row.Letter, row.Type, row.At), api.JSON(cmp.Or(people.Text(row.letter.Body), "null"))}
		})
		return err
	})
	return out, err
}

type resendRequest struct {
	ID         string  `path:"id" validate:"alphanum,max=26"`
	EndpointID wire.ID `json:"endpointId" null:"strict" doc:"All that subscribe unless given"`
}

type resent struct {
	ID        string `json:"id"`
	Endpoints int64  `json:"endpoints" doc:"How many get it; none that is disabled"`
}

func (a *area) resend(c *api.Call, in resendRequest) (resent, error) {
	done, err := outbox.ResendLetter.Submit(c, a.Proposer, outbox.Repeat{Letter: store.ID(in.ID), Endpoint: uint64(in.EndpointID)})
	return resent{in.ID, done.Endpoints}, err
}
