package outbox_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/store"
)

// failedOnce reports the next attempt of the newest delivery as a failure.
func failedOnce(b *bank.Bank, subscription store.ID, a outbox.Attempt) (after outbox.Delivery, err error) {
	b.Helper()
	d := latest(b, subscription)
	a.Delivery, a.Before, a.Error = d.ID, d.Attempts, "not taken"
	b.AsNode(func() { err = bank.Submit(b, outbox.RecordAttempts, outbox.Attempts{List: []outbox.Attempt{a}}) })
	return latest(b, subscription), err
}

func TestJitterLengthensAPauseByATenthAtMost(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("ann@example.org")
	s := subscribe(b)
	tell(b, "evt_1", s)
	b.Set("QPAYNET_WEBHOOK_RETRY", "1000s,1000s,1000s")
	for _, c := range []struct{ permille, seconds int64 }{{37, 1037}, {5000, 1100}, {-1, 1000}} {
		d, err := failedOnce(b, s, outbox.Attempt{JitterPermille: c.permille})
		b.Equal([]any{err, d.NextAt}, []any{nil, b.Clock.Add(c.seconds * store.Second)})
	}
}

func TestAnAnswerOf410EndsTheAttemptsOnceTheUpgradeIsFinalized(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 1})
	b.Register("ann@example.org")
	s := subscribe(b)
	tell(b, "evt_1", s)
	d, err := failedOnce(b, s, outbox.Attempt{Answer: 410})
	b.Equal([]any{err, d.Status}, []any{nil, outbox.Retrying})
	if _, err := failedOnce(b, s, outbox.Attempt{JitterPermille: 1}); err == nil {
		t.Error("version 1 takes a jitter")
	}
	bank.By(b, fsm.Actor{Kind: fsm.Operator, ID: "olga"}, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	d, err = failedOnce(b, s, outbox.Attempt{Answer: 410})
	b.Equal([]any{err, d.Status, d.Attempts}, []any{nil, outbox.Dead, int64(2)})
	b.Equal(fsmtest.Must(b.Machine, outbox.ResendDelivery, outbox.Resend{Delivery: d.ID, Subscription: s}).Status, outbox.Pending)
}

func isLossRaised(b *bank.Bank) (raised bool) {
	b.Read(func(v *store.View) { _, raised = fsm.AlarmOf(v, fsm.WebhookLost, identity.AEVION) })
	return raised
}
