package webhook_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/modules"
	"coffer/fsm/outbox"
	"coffer/store"
)

func issue(b *bank.Bank, scopes ...string) identity.Key {
	return bank.By(b, bank.Root, book.IssueKey, book.KeyOrder{Ledger: "shop", Key: identity.NewKey{Prefix: "key", Scopes: scopes, Hash: "h"}})
}

func revoke(b *bank.Bank, key store.ID) {
	bank.By(b, bank.Root, book.RevokeKey, identity.EndKey{ID: key})
}

func addWebhook(b *bank.Bank, types ...string) outbox.Subscription {
	b.CreateLedger("shop")
	return fsmtest.Must(b.Machine, outbox.AddEndpoint, outbox.Endpoint{Surface: book.Platform, URL: "sealed", Events: types})
}

// stopped returns the subjects of the alarms about stopped webhooks.
func stopped(b *bank.Bank) (subjects []string) {
	b.Read(func(v *store.View) {
		for _, alarm := range modules.Alarms(v) {
			if alarm.Kind == modules.WebhookStopped {
				subjects = append(subjects, alarm.Node)
			}
		}
	})
	return subjects
}

func handingRefusals() []bank.Refusal {
	handing := func(want *fsm.Rejection, prepare func(*bank.Bank, *webhook.Handing)) bank.Refusal {
		return bank.On(webhook.HandOver.Name, want.Code, func(b *bank.Bank) error {
			hook := addWebhook(b, outbox.PartyUpdated)
			in := webhook.Handing{Ledger: "shop", Number: hook.Number, Key: issue(b, book.Read, book.Screen).ID}
			prepare(b, &in)
			return bank.Submit(b, webhook.HandOver, in)
		})
	}
	byOperator := func(want *fsm.Rejection, prepare func(*bank.Bank, *webhook.Handing)) bank.Refusal {
		return handing(want, func(b *bank.Bank, in *webhook.Handing) {
			prepare(b, in)
			b.As(bank.Root)
		})
	}
	return []bank.Refusal{
		handing(fsm.ErrNotPermitted, func(*bank.Bank, *webhook.Handing) {}), // A key names another key.
		byOperator(outbox.ErrNoSubscription, func(_ *bank.Bank, in *webhook.Handing) { in.Number++ }),
		byOperator(identity.ErrNoKey, func(b *bank.Bank, in *webhook.Handing) { revoke(b, in.Key) }),
		byOperator(identity.ErrNoKey, func(b *bank.Bank, in *webhook.Handing) { in.Key = b.CreateLedger("rival").ID }),
		byOperator(identity.ErrScopeMissing, func(b *bank.Bank, in *webhook.Handing) { in.Key = issue(b, book.Read).ID }),
		byOperator(identity.ErrScopeMissing, func(b *bank.Bank, in *webhook.Handing) { in.Key = issue(b, book.Screen).ID }),
		bank.On(webhook.Remove.Name, fsm.ErrNotPermitted.Code, func(b *bank.Bank) error {
			return bank.Submit(b, webhook.Remove, webhook.Removal{Ledger: "shop", Number: addWebhook(b).Number})
		}),
		bank.On(webhook.Remove.Name, outbox.ErrNoSubscription.Code, func(b *bank.Bank) error {
			b.As(bank.Root)
			return bank.Submit(b, webhook.Remove, webhook.Removal{Ledger: "shop", Number: 1})
		}),
	}
}

func TestAWebhookStopsWithItsKeyUntilItIsHandedOverOrRemoved(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	hook := addWebhook(b)
	revoke(b, issue(b, book.Read).ID)
	b.Equal(len(stopped(b)), 0)
	revoke(b, hook.Holder)
	b.Equal(stopped(b), []string{"shop/whk_1"})

	next := issue(b, book.Read)
	bank.By(b, bank.Root, webhook.HandOver, webhook.Handing{Ledger: "shop", Number: hook.Number, Key: next.ID})
	b.Equal(len(stopped(b)), 0)
	revoke(b, next.ID)
	b.Equal(stopped(b), []string{"shop/whk_1"})
	bank.By(b, bank.Root, webhook.Remove, webhook.Removal{Ledger: "shop", Number: hook.Number})
	b.Equal(len(stopped(b)), 0)
}

func TestAnOlderWebhookGoesOnUntilAKeyChoosesItsURL(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	hook := addWebhook(b)
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: webhook.KeysSince})
	revoke(b, store.ID(b.Actor.ID))
	b.Equal(len(stopped(b)), 0)

	contractor := issue(b, book.Read, book.Write)
	b.Equal(bank.By(b, contractor.Actor(), outbox.ChangeEndpoint, outbox.Endpoint{Number: hook.Number, Secret: "new"}).Holder, store.ID(""))
	bank.By(b, contractor.Actor(), outbox.ChangeEndpoint, outbox.Endpoint{Number: hook.Number, URL: "the contractor's"})
	revoke(b, contractor.ID)
	b.Equal(stopped(b), []string{"shop/whk_1"})
}
