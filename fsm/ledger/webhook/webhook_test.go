package webhook_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/outbox"
	"coffer/store"
)

// The tests of package task send real events through these commands.

func TestRefusals(t *testing.T) {
	bank.CheckRefusals(t, "webhook.", append(handingRefusals(), []bank.Refusal{
		bank.On("webhook.record/1", "not_permitted", func(b *bank.Bank) error {
			b.CreateLedger("shop")
			return bank.Submit(b, webhook.Record, webhook.Report{})
		}),
		bank.On("webhook.resend/1", outbox.ErrNoSubscription.Code, func(b *bank.Bank) error {
			b.CreateLedger("shop")
			hook := fsmtest.Must(b.Machine, outbox.AddEndpoint, outbox.Endpoint{Surface: book.Platform})
			b.CreateLedger("rival")
			return bank.Submit(b, webhook.Resend, webhook.Resending{Number: hook.Number})
		}),
	}...))
}

func TestAFailureBeyondTheLimitJoinsTheRetryBeforeIt(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.CreateLedger("shop")
	hook := fsmtest.Must(b.Machine, outbox.AddEndpoint, outbox.Endpoint{Surface: book.Platform})
	var p webhook.Progress
	b.Read(func(v *store.View) { p, _ = webhook.ProgressOf(v, hook.ID) })
	end := p.Position
	for range webhook.MaxRetries/100 + 1 {
		pass := webhook.Pass{Span: webhook.Span{After: end}}
		for range 100 {
			pass.Failed = append(pass.Failed, webhook.Span{After: book.Position{At: end.At + 1}, Until: book.Position{At: end.At + 2}})
			end.At += 2
		}
		pass.Span.Until = end
		b.AsNode(func() {
			fsmtest.Must(b.Machine, webhook.Record, webhook.Report{Endpoint: hook.ID, Passes: []webhook.Pass{pass}, Taken: 100})
		})
	}
	b.Read(func(v *store.View) {
		p, _ = webhook.ProgressOf(v, hook.ID)
		var covered store.Time
		for _, retry := range p.Due(v) {
			covered += retry.Span.Until.At - retry.Span.After.At
		}
		b.Equal(p.Retries, int64(webhook.MaxRetries))
		b.Equal(covered, store.Time(webhook.MaxRetries+200))
	})
	fsmtest.Must(b.Machine, outbox.RemoveEndpoint, outbox.Endpoint{Number: hook.Number})
	b.Read(func(v *store.View) { b.Equal(p.NextRetryAt(v), store.Time(0)) })
}

func TestFinalizingHandsAWebhookFromTheQueueToTheFeedWithoutAGap(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 4})
	b.CreateLedger("shop")
	hook := fsmtest.Must(b.Machine, outbox.AddEndpoint, outbox.Endpoint{Surface: book.Platform})
	b.OpenAccounts(ledger.Liability, "EUR", book.Unlimited, "ann", "bob")
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: webhook.Since})
	paid := fsmtest.Must(b.Machine, book.Post, book.Draft{Postings: []book.Posting{bank.Move("ann", "bob", 1)}})
	b.Read(func(v *store.View) {
		p, _ := webhook.ProgressOf(v, hook.ID)
		b.Equal(outbox.Published.Length(v), uint64(1+2)) // The first is the endpoint's greeting.
		b.Equal(p.Backlog(v), webhook.Backlog{Events: 1, Oldest: paid.At})
	})
}
