package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/outbox"
	"coffer/store"
)

// messages leaves a delivery that waits, one that was taken and a subscription that
// has ended.
func messages(b *bank.Bank) {
	subscribe := outbox.Subscribe{Surface: "aevion", URL: "https://shop.example", Secret: "s", Events: []string{"transfer.completed"}}
	ended, open := fsmtest.Must(b.Machine, outbox.AddSubscription, subscribe).ID, fsmtest.Must(b.Machine, outbox.AddSubscription, subscribe).ID
	test := outbox.Test{Subscription: open, Letter: outbox.Letter{ID: "evt_1", Type: "test", Body: "{}"}}
	taken := fsmtest.Must(b.Machine, outbox.SendTest, test).ID
	b.AsNode(func() {
		fsmtest.Must(b.Machine, outbox.RecordAttempts, outbox.Attempts{List: []outbox.Attempt{{Delivery: taken}}})
		fsmtest.Must(b.Machine, outbox.DispatchLetters, outbox.Dispatch{To: outbox.Position{Event: 1, Entry: 1}, Letters: []outbox.Addressed{
			{Letter: outbox.Letter{ID: "evt_2", Type: "transfer.completed", Body: "{}"}, Subscriptions: []store.ID{open, ended}},
		}, Postponed: []outbox.Position{{}}})
		fsmtest.Must(b.Machine, outbox.DispatchPostponed, outbox.Dispatch{To: outbox.Position{Entry: 1}})
		fsmtest.Must(b.Machine, outbox.ForgetDeliveries, fsm.Nothing{})
	})
	fsmtest.Must(b.Machine, outbox.ResendDelivery, outbox.Resend{Delivery: taken, Subscription: open})
	fsmtest.Must(b.Machine, outbox.ChangeSubscription, outbox.Change{ID: open, Secret: "t"})
	fsmtest.Must(b.Machine, outbox.RevokeSubscription, outbox.Subject{ID: ended})
}

// notices has those of the acting user mailed and read.
func notices(b *bank.Bank) {
	var latest uint64
	b.Read(func(v *store.View) { latest = outbox.InboxOf(v, store.ID(b.Actor.ID)).Last })
	b.AsNode(func() { fsmtest.Must(b.Machine, outbox.MailNews, outbox.Digest{To: latest}) })
	fsmtest.Must(b.Machine, outbox.ReadNotice, outbox.Reading{Number: latest})
	fsmtest.Must(b.Machine, outbox.ReadNotices, fsm.Nothing{})
	fsmtest.Must(b.Machine, outbox.ChangePreferences, outbox.Wish{SetList: true})
}
