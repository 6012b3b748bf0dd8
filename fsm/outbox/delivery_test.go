package outbox_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/store"
)

// subscribe makes a subscription of the acting user.
func subscribe(b *bank.Bank) store.ID {
	b.Helper()
	return fsmtest.Must(b.Machine, outbox.AddSubscription, outbox.Subscribe{Surface: "aevion", URL: "http://shop.example", Secret: "s"}).ID
}

// tell queues a letter for subscriptions, as the leader does.
func tell(b *bank.Bank, letter store.ID, to ...store.ID) {
	b.Helper()
	b.AsNode(func() {
		var from outbox.Position
		b.Read(func(v *store.View) { from = outbox.Told(v, outbox.Singles) })
		fsmtest.Must(b.Machine, outbox.DispatchLetters, outbox.Dispatch{From: from, To: outbox.Position{Event: from.Event + 1}, Letters: []outbox.Addressed{
			{Letter: outbox.Letter{ID: letter, Type: "transfer.completed", Body: "{}"}, Subscriptions: to},
		}})
	})
}

// latest is the newest delivery of a subscription.
func latest(b *bank.Bank, subscription store.ID) (d outbox.Delivery) {
	b.Helper()
	b.Read(func(v *store.View) {
		for _, d = range outbox.Deliveries(v, subscription, nil) {
			return
		}
		b.Fatal("nothing is delivered to", subscription)
	})
	return d
}

// attempt records one attempt of the newest delivery, and returns what became of it.
func attempt(b *bank.Bank, subscription store.ID, failure string) (outbox.Delivery, outbox.Recorded) {
	b.Helper()
	d, done := latest(b, subscription), outbox.Recorded{}
	b.AsNode(func() {
		done = fsmtest.Must(b.Machine, outbox.RecordAttempts, outbox.Attempts{List: []outbox.Attempt{{Delivery: d.ID, Before: d.Attempts, Error: failure}}})
	})
	return latest(b, subscription), done
}

func TestADeliveryIsRetriedThenDeadThenSentAgain(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("ann@example.org")
	s := subscribe(b)
	tell(b, "evt_1", s)
	b.Set("QPAYNET_WEBHOOK_RETRY", "1s,2h")

	first, _ := attempt(b, s, "status 500")
	b.Equal([]any{first.Status, first.Attempts, first.LastError, first.NextAt}, []any{outbox.Retrying, int64(1), "status 500", b.Clock.Add(store.Second)})
	second, _ := attempt(b, s, "no answer in time")
	b.Equal([]any{second.Status, second.NextAt}, []any{outbox.Retrying, b.Clock.Add(2 * store.Hour)})
	b.Equal(isLossRaised(b), false)
	third, done := attempt(b, s, "status 500")
	b.Equal(isLossRaised(b), true)
	b.Equal([]any{third.Status, third.NextAt, done.Dead}, []any{outbox.Dead, store.Time(0), []store.ID{third.ID}})

	b.Equal(fsmtest.Must(b.Machine, outbox.ResendDelivery, outbox.Resend{Delivery: third.ID, Subscription: s}).Status, outbox.Pending)
	last, _ := attempt(b, s, "")
	b.Equal([]any{last.Status, last.DeliveredAt, last.LastError}, []any{outbox.Delivered, b.Clock, ""})
}

func TestATargetThatDoesNotAnswerRests(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("ann@example.org")
	s := subscribe(b)
	b.Set("QPAYNET_WEBHOOK_RETRY", "5m")
	tell(b, "evt_1", s)
	silent := outbox.Attempts{List: []outbox.Attempt{{Delivery: latest(b, s).ID, Error: "no answer in time", Silent: true}}}
	tell(b, "evt_2", s)
	next := func() (at store.Time) {
		b.Read(func(v *store.View) { row, _ := outbox.GetSubscription(v, s); at = row.NextAt })
		return at
	}
	b.AsNode(func() { fsmtest.Must(b.Machine, outbox.RecordAttempts, silent) })
	b.Equal(next(), b.Clock.Add(store.Minute))
	silenced := b.Clock
	attempt(b, s, "") // it answers again: only what it has missed waits
	b.Equal(next(), silenced.Add(5*store.Minute))
}

// Whoever has much to hear does not keep others waiting.
func TestSubscriptionsTakeTurns(t *testing.T) {
	for _, failure := range []string{"", "status 500"} {
		b := bank.New(t, fsmtest.Options{})
		b.Register("ann@example.org")
		flooded, other := subscribe(b), subscribe(b)
		tell(b, "evt_1", flooded, flooded, flooded)
		tell(b, "evt_2", other)
		attempt(b, flooded, failure)
		b.Read(func(v *store.View) {
			for _, first := range outbox.Queues(v) {
				b.Equal(first.ID, other)
				break
			}
		})
	}
}

func TestASubscriptionThatIsFullHearsOfNoMore(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("ann@example.org")
	s, other := subscribe(b), subscribe(b)
	waiting := func(want, refused int64) {
		t.Helper()
		b.Read(func(v *store.View) {
			b.Equal([]int64{outbox.Backlog(v, s), outbox.CountsOf(v, identity.AEVION).Refused}, []int64{want, refused})
			b.Equal(isLossRaised(b), refused > 0)
		})
	}
	tell(b, "evt_1", slices.Repeat([]store.ID{s}, outbox.MaxWaiting)...)
	b.Equal(latest(b, s).LastError, "")
	tell(b, "evt_2", s, other)
	waiting(outbox.MaxWaiting, 1)
	b.Equal([]any{latest(b, s).LastError, latest(b, other).Letter}, []any{"too many deliveries wait", store.ID("evt_2")})

	taken, _ := attempt(b, s, "") // which makes room for one
	b.Equal(taken.LastError, "")
	waiting(outbox.MaxWaiting-1, 1)
	tell(b, "evt_3", s, s)
	waiting(outbox.MaxWaiting, 2)
	fsmtest.Must(b.Machine, outbox.ResendDelivery, outbox.Resend{Delivery: taken.ID, Subscription: s})
	waiting(outbox.MaxWaiting+1, 2)
}

func TestALateReportOfAnAttemptChangesNothing(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("ann@example.org")
	s := subscribe(b)
	tell(b, "evt_1", s)
	b.AsNode(func() {
		report := outbox.Attempts{List: []outbox.Attempt{{Delivery: latest(b, s).ID, Error: "status 500"}}}
		fsmtest.Must(b.Machine, outbox.RecordAttempts, report)
		fsmtest.Must(b.Machine, outbox.RecordAttempts, report)
	})
	b.Equal(latest(b, s).Attempts, int64(1))
}

func TestEventsAreToldOnce(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("ann@example.org")
	s := subscribe(b)
	tell(b, "evt_1", s)
	b.AsNode(func() {
		fsmtest.Rejects(b.Machine, outbox.DispatchLetters, outbox.Dispatch{To: outbox.Position{Event: 1}}, outbox.ErrDispatched)
	})
	b.Read(func(v *store.View) {
		b.Equal(outbox.CountsOf(v, identity.AEVION), outbox.Counts{Tenant: identity.AEVION, Subscriptions: 1, Waiting: 1})
	})
}

func TestWhoeverLeavesIsToldNothing(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("ann@example.org")
	s := subscribe(b)
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	tell(b, "evt_1", s)
	b.Read(func(v *store.View) {
		b.Equal(outbox.Listened(v), false)
		for range outbox.Deliveries(v, s, nil) {
			b.Error("something is on its way")
		}
	})
}

func TestWhatWaitsForNobodyIsForgotten(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("ann@example.org")
	s := subscribe(b)
	tell(b, "evt_1", s)
	fsmtest.Must(b.Machine, outbox.RevokeSubscription, outbox.Subject{ID: s})
	report := outbox.Attempts{List: []outbox.Attempt{{Delivery: latest(b, s).ID, Gone: true}}}
	b.AsNode(func() { fsmtest.Must(b.Machine, outbox.RecordAttempts, report) })
	b.Read(func(v *store.View) {
		b.Equal(outbox.CountsOf(v, identity.AEVION), outbox.Counts{Tenant: identity.AEVION})
	})
}

func TestDeliveriesAreForgottenAfterAMonth(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("ann@example.org")
	one, two := subscribe(b), subscribe(b)
	tell(b, "evt_1", one, two)
	attempt(b, one, "")
	queued := b.Clock.Day()
	b.Clock = b.Clock.Add(31 * store.Day)
	b.Read(func(v *store.View) { b.Equal(outbox.HasOld(v, b.Clock), true) })
	b.AsNode(func() {
		b.Equal(fsmtest.Must(b.Machine, outbox.ForgetDeliveries, fsm.Nothing{}).Count, int64(1))
		b.Equal(fsmtest.Must(b.Machine, outbox.ForgetDeliveries, fsm.Nothing{}).Count, int64(0))
	})
	b.Read(func(v *store.View) {
		b.Equal(outbox.LetterOf(v, latest(b, two)).Body, "{}") // it still waits
		for _, day := range outbox.DaysOf(v, identity.AEVION) {
			b.Equal(day, outbox.Day{Tenant: identity.AEVION, Day: queued, Total: 2, Delivered: 1}) // that day stays as it was
		}
	})
}

// once is a command that tells a target of its own.
var once = fsm.Command[fsm.Nothing, fsm.Nothing]{Name: "post.once/1"}

func TestAMessageGoesToATargetOfItsOwn(t *testing.T) {
	b := bank.New(t, fsmtest.Options{}, fsm.Module{Name: "post", Commands: []fsm.Handler{fsm.Handle(once, func(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
		outbox.Emit(ctx, outbox.Event{Kind: "request.paid"})
		outbox.Send(ctx, outbox.Once{Subject: "pr_1", Tenant: identity.AEVION, Surface: "aevion", Type: "request.paid", URL: "http://shop.example", Secret: "s"})
		return fsm.Nothing{}, nil
	})}})
	fsmtest.Must(b.Machine, once, fsm.Nothing{})
	var target store.ID
	b.Read(func(v *store.View) {
		b.Equal(outbox.Listened(v), true)
		for _, s := range outbox.Onces(v, outbox.Length(v)-1) {
			target = s.ID
		}
		d, ok := outbox.Sent(v, identity.AEVION, "pr_1")
		b.Equal([]any{ok, d.Status, d.ID}, []any{true, outbox.Pending, store.ID("")})
		_, ok = outbox.Sent(v, identity.VirtuOZ, "pr_1")
		b.Equal(ok, false)
	})
	tell(b, "pr_1", target)
	d, _ := attempt(b, target, "")
	b.Read(func(v *store.View) {
		b.Equal(outbox.Listened(v), false)
		sent, _ := outbox.Sent(v, identity.AEVION, "pr_1")
		b.Equal(sent, d)
	})
}

// batch is a command that moves money twice, of which a target of its own hears.
var batch = fsm.Command[fsm.Nothing, fsm.Nothing]{Name: "post.batch/1"}

func TestATargetIsForgottenByTheLaneThatTellsItsEvent(t *testing.T) {
	b := bank.New(t, fsmtest.Options{}, fsm.Module{Name: "post", Commands: []fsm.Handler{fsm.Handle(batch, func(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
		outbox.Emit(ctx, outbox.Event{Kind: "request.paid", First: 1, Count: 2})
		outbox.Send(ctx, outbox.Once{Subject: "pr_1", Tenant: identity.AEVION, Surface: "aevion", Type: "request.paid"})
		return fsm.Nothing{}, nil
	})}})
	fsmtest.Must(b.Machine, batch, fsm.Nothing{})
	for _, lane := range []outbox.Lane{outbox.Singles, outbox.Batches} {
		b.AsNode(func() {
			fsmtest.Must(b.Machine, outbox.DispatchLetters, outbox.Dispatch{Lane: lane, To: outbox.Position{Event: 1}})
		})
		b.Read(func(v *store.View) { b.Equal(outbox.Listened(v), lane == outbox.Singles) })
	}
}

func TestEveryRejectionOfTheOutboxIsReached(t *testing.T) {
	stranger := func(ask func(*bank.Bank) error) func(*bank.Bank) error {
		return func(b *bank.Bank) error { b.Register("ann@example.org"); return ask(b) }
	}
	asNode := func(ask func(*bank.Bank) error) func(*bank.Bank) error {
		return func(b *bank.Bank) (err error) { b.AsNode(func() { err = ask(b) }); return err }
	}
	change := func(b *bank.Bank) error { return bank.Submit(b, outbox.ChangeSubscription, outbox.Change{ID: "whs_1"}) }
	revoke := func(b *bank.Bank) error {
		return bank.Submit(b, outbox.RevokeSubscription, outbox.Subject{ID: "whs_1"})
	}
	add := func(b *bank.Bank) error { return bank.Submit(b, outbox.AddSubscription, outbox.Subscribe{}) }
	dispatch := func(b *bank.Bank) error { return bank.Submit(b, outbox.DispatchLetters, outbox.Dispatch{}) }
	resume := func(b *bank.Bank) error { return bank.Submit(b, outbox.DispatchPostponed, outbox.Dispatch{}) }
	record := func(b *bank.Bank) error { return bank.Submit(b, outbox.RecordAttempts, outbox.Attempts{}) }
	mailNews := func(b *bank.Bank) error { return bank.Submit(b, outbox.MailNews, outbox.Digest{}) }
	forget := func(b *bank.Bank) error { return bank.Submit(b, outbox.ForgetDeliveries, fsm.Nothing{}) }
	test := func(b *bank.Bank) error { return bank.Submit(b, outbox.SendTest, outbox.Test{Subscription: "whs_1"}) }
	resend := func(subscription store.ID) func(b *bank.Bank) error {
		return func(b *bank.Bank) error {
			return bank.Submit(b, outbox.ResendDelivery, outbox.Resend{Delivery: "whd_1", Subscription: subscription})
		}
	}
	bank.CheckRefusals(t, "outbox.", []bank.Refusal{
		bank.OfPartner(outbox.SetTarget, "invalid_api_key", func(*bank.Partner) outbox.Subscribe { return outbox.Subscribe{} }),
		bank.On("outbox.add_endpoint/1", "not_permitted", stranger(func(b *bank.Bank) error { return bank.Submit(b, outbox.AddEndpoint, outbox.Endpoint{}) })),
		ofEndpoints(5, outbox.AddEndpoint, outbox.Endpoint{}, outbox.ErrTooMany),
		ofEndpoints(1, outbox.AddEndpoint, outbox.Endpoint{Events: []string{outbox.DecisionRequest}}, outbox.ErrSecondDecider),
		ofEndpoints(2, outbox.ChangeEndpoint, outbox.Endpoint{Number: 3, Events: []string{outbox.DecisionRequest}}, outbox.ErrSecondDecider),
		ofEndpoints(1, outbox.ChangeEndpoint, outbox.Endpoint{Number: 1}, outbox.ErrNoSubscription),
		ofEndpoints(1, outbox.RemoveEndpoint, outbox.Endpoint{Number: 1}, outbox.ErrNoSubscription),
		ofEndpoints(1, outbox.ResendLetter, outbox.Repeat{Letter: "a1"}, outbox.ErrNoLetter),
		ofEndpoints(1, outbox.ResendLetter, outbox.Repeat{Letter: "b1", Endpoint: 1}, outbox.ErrNoRecipient),
		bank.On("outbox.record_mails/1", "not_permitted", func(b *bank.Bank) error {
			return bank.Submit(b, outbox.RecordMails, outbox.PostedMails{})
		}),
		bank.On("outbox.subscribe/1", "auth_required", add),
		bank.On("outbox.subscribe/1", "too_many_subscriptions", stranger(func(b *bank.Bank) error {
			for range outbox.MaxSubscriptions {
				subscribe(b)
			}
			return add(b)
		})),
		bank.On("outbox.change_subscription/1", "not_found_or_already_revoked", stranger(change)),
		bank.On("outbox.revoke_subscription/1", "not_found_or_already_revoked", stranger(revoke)),
		bank.On("outbox.dispatch/1", "not_permitted", stranger(dispatch)),
		bank.On("outbox.dispatch/1", "already_dispatched", asNode(dispatch)),
		bank.On("outbox.dispatch_postponed/1", "not_permitted", stranger(resume)),
		bank.On("outbox.dispatch_postponed/1", "already_dispatched", asNode(resume)),
		bank.On("outbox.record_attempts/1", "not_permitted", stranger(record)),
		bank.On("outbox.forget/1", "not_permitted", stranger(forget)),
		bank.On("outbox.test/1", "not_found_or_already_revoked", stranger(test)),
		bank.On("outbox.mail_news/1", "not_permitted", stranger(mailNews)),
		bank.On("outbox.mail_news/1", "already_dispatched", asNode(mailNews)),
		bank.On("outbox.read_notice/1", "not_found_or_already_read", stranger(func(b *bank.Bank) error {
			return bank.Submit(b, outbox.ReadNotice, outbox.Reading{})
		})),
		bank.On("outbox.read_notices/1", "auth_required", func(b *bank.Bank) error { return bank.Submit(b, outbox.ReadNotices, fsm.Nothing{}) }),
		bank.On("outbox.prefer/1", "auth_required", func(b *bank.Bank) error { return bank.Submit(b, outbox.ChangePreferences, outbox.Wish{}) }),
		bank.On("outbox.resend/1", "forbidden", stranger(resend(""))),
		bank.On("outbox.resend/1", "delivery_not_found", stranger(resend("whs_1"))),
	})
}
