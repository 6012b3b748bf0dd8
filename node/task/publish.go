package task

import (
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/store"
)

// nextPublished adds the letters of one published event, also those that nobody gets.
// Letters about one user arrive in order, and so do those of each card and account.
func (g *gathering) nextPublished(d *outbox.Dispatch) error {
	e := d.Lane.At(g.view, d.To.Event)
	d.To.Event++
	tenant := g.tenantOf(&e)
	return g.letters(e, 0, func(surface *api.Surface, l api.Letter) error {
		letter, err := g.write(surface, l)
		a := outbox.Addressed{Letter: letter, Tenant: string(tenant), At: l.At, Order: l.User}
		if e.Kind == outbox.EndpointAdded {
			a.Subscriptions = []store.ID{store.ID(e.Text("endpoint"))}
		} else {
			a.Subscriptions = g.hearing(tenant, surface, l, true)
		}
		d.Letters = append(d.Letters, a)
		g.copies, g.bytes = g.copies+max(1, len(a.Subscriptions)), g.bytes+len(letter.Body)
		return err
	})
}
