package task

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/store"
)

// pay is a command whose event a target of its own hears of.
var pay = fsm.Command[fsm.Nothing, fsm.Nothing]{Name: "shop.pay/1"}

// sell is a command that moves money many times, then once more for itself.
var sell = fsm.Command[fsm.Nothing, fsm.Nothing]{Name: "shop.sell/1"}

// shop is a courier whose only surface tells "shop.paid" as two messages, and fails at
// "shop.broken".
func shop(t *testing.T) (*Courier, *bank.Bank, *[]string) {
	owner := store.ID("")
	b := bank.New(t, fsmtest.Options{}, fsm.Module{Name: "shop", Commands: []fsm.Handler{fsm.Handle(pay, func(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
		outbox.Emit(ctx, outbox.Event{Kind: "shop.broken", Users: []store.ID{owner}})
		outbox.Emit(ctx, outbox.Event{Kind: "shop.paid", Users: []store.ID{owner}})
		outbox.Send(ctx, outbox.Once{Subject: "pr_1", Tenant: identity.AEVION, Surface: "aevion", Owner: owner, Type: "request.paid", URL: "u", Secret: "s"})
		return fsm.Nothing{}, nil
	}), fsm.Handle(sell, func(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
		outbox.Emit(ctx, outbox.Event{Kind: "shop.paid", First: 1, Count: 3, Users: []store.ID{owner}})
		outbox.Emit(ctx, outbox.Event{Kind: "shop.paid", First: 4, Count: 1, Users: []store.ID{owner}})
		return fsm.Nothing{}, nil
	})}})
	owner = store.ID(b.Register("ann@example.org").ID)
	given, err := secret.NewDataKeys("the-data-key-of-all-the-test-nodes!")
	if err != nil {
		t.Fatal(err)
	}
	keys, err := personal.New(personal.Options{Given: given})
	if err != nil {
		t.Fatal(err)
	}
	first, err := keys.First()
	if err != nil {
		t.Fatal(err)
	}
	b.AsNode(func() { fsmtest.Must(b.Machine, identity.UseKeyVersion, first) })
	surface := &api.Surface{Name: "aevion", Tenant: identity.AEVION, Webhooks: api.Webhooks{Write: func(l api.Letter) ([]byte, error) {
		return fmt.Append(nil, l.ID, " ", l.Module, " ", l.Type, " ", l.Data), nil
	}}, Areas: []api.Area{{Name: "shop", Tellers: map[string]api.Teller{
		"shop.paid": func(_ *store.View, e outbox.Event) []api.Message {
			return []api.Message{{User: e.Users[0], Type: "request.paid", Data: 1}, {User: e.Users[0], Type: "balance.updated", Data: 2}}
		},
		"shop.broken": func(*store.View, outbox.Event) []api.Message { panic(errors.New("broken")) },
	}}}}
	alerts := new([]string)
	return &Courier{
		Surfaces: func() []*api.Surface { return []*api.Surface{surface} }, Personal: keys,
		Alert: func(text string, _ ...any) { *alerts = append(*alerts, text) },
	}, b, alerts
}

func TestATargetOfItsOwnHearsOnceOfItsEvent(t *testing.T) {
	c, b, alerts := shop(t)
	other := fsmtest.Must(b.Machine, outbox.AddSubscription, outbox.Subscribe{Surface: "aevion", Events: []string{"balance.updated"}}).ID
	fsmtest.Must(b.Machine, pay, fsm.Nothing{})
	var d outbox.Dispatch
	singles := telling{Courier: c}
	b.Read(func(v *store.View) {
		var err error
		if d, _, err = singles.gather(v, toldAtOnce); err != nil {
			t.Fatal(err)
		}
		own := c.Personal.In(v)
		b.Equal(len(d.Letters), 2)
		b.Equal([]any{d.Letters[0].Letter.ID, own.Text(d.Letters[0].Letter.Body)}, []any{store.ID("pr_1"), "pr_1 shop request.paid 1"})
		b.Equal(d.Letters[1].Subscriptions, []store.ID{other})
		b.Equal(*alerts, []string{"the webhooks and notifications of an event could not be built, so they are not sent"}) // and the others are
	})
	b.AsNode(func() { fsmtest.Must(b.Machine, outbox.DispatchLetters, d) })
	b.Read(func(v *store.View) {
		sent, _ := outbox.Sent(v, identity.AEVION, "pr_1")
		b.Equal([]any{sent.Type, sent.ID != ""}, []any{"request.paid", true})
		_, due := singles.nextEvent(v, b.Clock)
		b.Equal(due, false)
	})
}

func TestNobodyWaitsBehindABatch(t *testing.T) {
	c, b, _ := shop(t)
	fsmtest.Must(b.Machine, outbox.AddSubscription, outbox.Subscribe{Surface: "aevion", Events: []string{"balance.updated"}})
	fsmtest.Must(b.Machine, sell, fsm.Nothing{})
	for _, one := range []struct {
		lane          outbox.Lane
		letters, pace int
	}{{outbox.Singles, 1, 0}, {outbox.Batches, 3, batchesMost}} {
		lane := telling{Courier: c, lane: one.lane}
		var d outbox.Dispatch
		b.Read(func(v *store.View) {
			var err error
			if d, _, err = lane.gather(v, toldAtOnce); err != nil {
				t.Fatal(err)
			}
			b.Equal([]any{len(d.Letters), d.To.Event, c.pace.of(v, one.lane)}, []any{one.letters, outbox.Length(v), one.pace})
		})
		b.AsNode(func() { fsmtest.Must(b.Machine, outbox.DispatchLetters, d) })
	}
}

// While nobody listens, the position moves on once in thousands of events.
func TestAnApplianceWithoutSubscribersWritesNextToNothing(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("ann@example.org")
	b.Open("KZT", "", 5)
	b.Read(func(v *store.View) {
		singles := telling{Courier: new(Courier)}
		_, due := singles.nextEvent(v, b.Clock)
		b.Equal([]any{outbox.Length(v) > 0, due}, []any{true, false})
	})
}

func TestPaymentsGoFirst(t *testing.T) {
	for _, c := range []struct {
		perSecond, made int
		rest            time.Duration
	}{{0, 1000, 0}, {2000, 200, 100 * time.Millisecond}, {200, 20, 100 * time.Millisecond}, {5, 1, 200 * time.Millisecond}} {
		made, rest := share(c.perSecond, 1000)
		if made != c.made || rest(made) != c.rest {
			t.Errorf("of %d a second %d are made, then %v rest", c.perSecond, made, rest(made))
		}
	}
}
