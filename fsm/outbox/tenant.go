package outbox

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// SetTarget names the one target that hears of all that happens in the acting tenant.
// What waits goes to the new one. An empty URL ends the subscription.
var SetTarget = fsm.Command[Subscribe, Subscription]{Name: "outbox.set_target/1", Rejects: fsm.Rejections{identity.ErrInvalidKey}}

func setTarget(ctx *fsm.Context, c Subscribe) (Subscription, error) {
	if !identity.IsTenant(ctx) {
		return Subscription{}, identity.ErrInvalidKey
	}
	return Target(ctx, ctx.Actor.Tenant, c)
}

// Target is SetTarget for any tenant. Who calls it has checked the right to that.
func Target(ctx *fsm.Context, tenant string, c Subscribe) (Subscription, error) {
	if c.URL == "" {
		return Subscription{}, ownerLeaves(ctx, store.ID(tenant))
	}
	known, _ := store.Collect(Subscribers(ctx, store.ID(tenant)), 1)
	if len(known) == 0 {
		return addIn(ctx, tenant, "", c), nil
	}
	return known[0].change(ctx, Change{URL: c.URL, Secret: c.Secret}), nil
}

// StatusEvent says that an enrolled user has a new status, which its fact "status" names.
const StatusEvent = "identity.status_changed"

// statusChanged queues what identity, which comes before this domain, cannot.
func statusChanged(ctx *fsm.Context, u identity.User) error {
	Emit(ctx, Event{Kind: StatusEvent, Users: []store.ID{u.ID}, Facts: []fsm.Detail{fsm.Text("status", string(u.Status))}})
	return nil
}
