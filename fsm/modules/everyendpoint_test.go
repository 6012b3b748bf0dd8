package modules_test

import (
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/outbox"
	"coffer/store"
)

// endpoints leaves an app with a letter that has failed once, and one that waits behind it.
func endpoints(b *bank.Bank) {
	defer b.As(b.Actor)
	b.NewApp()
	e := outbox.Endpoint{Surface: "vaultspay", URL: "https://shop.example", Secret: "s", TimeoutMillis: 500}
	ended, open := fsmtest.Must(b.Machine, outbox.AddEndpoint, e), fsmtest.Must(b.Machine, outbox.AddEndpoint, e)
	fsmtest.Must(b.Machine, outbox.RemoveEndpoint, outbox.Endpoint{Number: ended.Number})
	fsmtest.Must(b.Machine, outbox.ChangeEndpoint, outbox.Endpoint{Number: open.Number, Events: []string{outbox.AllTypes, outbox.DecisionRequest}})
	d := outbox.Dispatch{Lane: outbox.Published, To: outbox.Position{Event: 1}}
	for _, id := range []store.ID{"01a", "01b"} {
		d.Letters = append(d.Letters, outbox.Addressed{
			Letter: outbox.Letter{ID: id, Type: "card.pin_set", Body: "{}"}, Subscriptions: []store.ID{open.ID}, Tenant: open.Tenant, At: b.Clock, Order: "usr_1",
		})
	}
	b.AsNode(func() {
		fsmtest.Must(b.Machine, outbox.DispatchLetters, d)
		var due []outbox.Delivery
		b.Read(func(v *store.View) { due, _ = store.Collect(outbox.Due(v, open.ID), 1) })
		fsmtest.Must(b.Machine, outbox.RecordAttempts, outbox.Attempts{List: []outbox.Attempt{{Delivery: due[0].ID, Error: "status 500", Answer: 500, DurationMillis: 7}}})
	})
	fsmtest.Must(b.Machine, outbox.ResendLetter, outbox.Repeat{Letter: "01a"})
}
