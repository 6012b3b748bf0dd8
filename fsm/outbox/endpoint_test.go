package outbox_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/outbox"
	"coffer/store"
)

// listening is an app with one endpoint.
type listening struct {
	*bank.Bank
	endpoint outbox.Subscription
}

func listen(b *bank.Bank, events ...string) listening {
	b.NewApp()
	return listening{b, fsmtest.Must(b.Machine, outbox.AddEndpoint, outbox.Endpoint{URL: "https://shop.example", Secret: "s", Events: events})}
}

// publish dispatches letters as the leader does. Those with one initial keep their order.
func (l listening) publish(letters ...store.ID) {
	d := outbox.Dispatch{Lane: outbox.Published}
	l.Read(func(v *store.View) { d.From = outbox.Told(v, d.Lane) })
	d.To.Event = d.From.Event + 1
	for _, id := range letters {
		d.Letters = append(d.Letters, outbox.Addressed{
			Letter: outbox.Letter{ID: id, Type: "card.pin_set", Body: "{}"}, Subscriptions: []store.ID{l.endpoint.ID},
			Tenant: l.endpoint.Tenant, At: l.Clock, Order: id[:1],
		})
	}
	l.AsNode(func() { fsmtest.Must(l.Machine, outbox.DispatchLetters, d) })
}

// round tries all that is scheduled, which must be these letters, with these failures.
func (l listening) round(failures map[store.ID]string) {
	l.Helper()
	var attempts outbox.Attempts
	tried := map[store.ID]string{}
	l.Read(func(v *store.View) {
		for _, s := range outbox.Queues(v) {
			for _, d := range outbox.Due(v, s.ID) {
				tried[d.Letter] = failures[d.Letter]
				attempts.List = append(attempts.List, outbox.Attempt{Delivery: d.ID, Before: d.Attempts, Error: failures[d.Letter], Gone: s.RevokedAt != 0})
			}
		}
	})
	l.Equal([]any{tried, len(attempts.List)}, []any{failures, len(failures)})
	l.AsNode(func() { fsmtest.Must(l.Machine, outbox.RecordAttempts, attempts) })
	l.CheckInvariants()
}

func (l listening) enable(on bool) {
	fsmtest.Must(l.Machine, outbox.ChangeEndpoint, outbox.Endpoint{Number: l.endpoint.Number, SetEnabled: true, Enabled: on})
}

func (l listening) resend(letter store.ID) int64 {
	return fsmtest.Must(l.Machine, outbox.ResendLetter, outbox.Repeat{Letter: letter}).Endpoints
}

func TestALetterWaitsForThoseBeforeItAndNoOthers(t *testing.T) {
	l := listen(bank.New(t, fsmtest.Options{}))
	l.Set("QPAYNET_WEBHOOK_RETRY", "1h")
	l.publish("a1", "b1", "a2", "b2", "a3")
	l.round(map[store.ID]string{"a1": "status 500", "b1": ""})
	l.resend("a1") // it is not doubled
	l.round(map[store.ID]string{"a1": "status 500", "b2": ""})
	l.round(map[store.ID]string{"a2": ""})
	l.round(map[store.ID]string{"a3": ""})
	l.Read(func(v *store.View) {
		for status, want := range map[outbox.Status]int{"": 6, outbox.Retrying: 1, outbox.Dead: 1, outbox.Delivered: 4} {
			l.Equal(outbox.AttemptLog(l.endpoint.ID, status).Len(v), want)
		}
		l.Equal(outbox.Listened(v), false) // the events of other surfaces stay unread
	})
}

func TestADisabledEndpointGetsNothingAndLosesNothing(t *testing.T) {
	l := listen(bank.New(t, fsmtest.Options{}), outbox.AllTypes, outbox.DecisionRequest)
	decides := func() (ok bool) {
		l.Read(func(v *store.View) { _, ok = outbox.Decider(v, l.endpoint.Tenant) })
		return ok
	}
	l.publish("a1")
	l.enable(false)
	l.publish("b1")
	l.Equal([]any{l.resend("b1"), decides()}, []any{int64(0), false})
	l.round(map[store.ID]string{})
	l.enable(true)
	l.round(map[store.ID]string{"a1": ""})
	l.Equal([]any{l.resend("b1"), decides()}, []any{int64(1), true})
	l.enable(false)
	fsmtest.Must(l.Machine, outbox.RemoveEndpoint, outbox.Endpoint{Number: l.endpoint.Number})
	l.round(map[store.ID]string{"b1": ""})
	l.Equal(decides(), false)
}

func TestLettersAndAttemptsAreListedForThirtyDays(t *testing.T) {
	l := listen(bank.New(t, fsmtest.Options{}))
	for _, id := range []store.ID{"a1", "a2"} {
		l.publish(id)
		l.round(map[store.ID]string{id: ""})
		l.Advance(2 * store.Hour)
	}
	l.Advance(30*store.Day - 3*store.Hour)
	l.AsNode(func() { fsmtest.Must(l.Machine, outbox.ForgetDeliveries, fsm.Nothing{}) })
	l.Read(func(v *store.View) {
		archive, log := outbox.Archive(l.endpoint.Tenant, "card.pin_set"), outbox.AttemptLog(l.endpoint.ID, "")
		_, letter := outbox.ArchivedAt(v, archive.At(v, 0))
		l.Equal([]any{archive.Len(v), log.Len(v), letter.ID, outbox.LoggedAt(v, log.At(v, 0)).Letter}, []any{1, 1, store.ID("a2"), store.ID("a2")})
	})
	fsmtest.Rejects(l.Machine, outbox.ResendLetter, outbox.Repeat{Letter: "a1"}, outbox.ErrNoLetter)
}

// ofEndpoints is a refusal of an app with endpoints from 2 on, the first of which decides, and
// the letter b1. Endpoint 1 and the letter a1 are another app's.
func ofEndpoints[In, Out any](count int, c fsm.Command[In, Out], in In, want *fsm.Rejection) bank.Refusal {
	return bank.On(c.Name, want.Code, func(b *bank.Bank) error {
		listen(b, outbox.DecisionRequest).publish("a1")
		listen(b, outbox.DecisionRequest).publish("b1")
		for range count - 1 {
			fsmtest.Must(b.Machine, outbox.AddEndpoint, outbox.Endpoint{})
		}
		return bank.Submit(b, c, in)
	})
}
