package outbox_test

import (
	"slices"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/store"
)

func isStopped(b *bank.Bank, tenant store.ID) (stopped bool) {
	b.Read(func(v *store.View) { stopped = outbox.OfTenant(v, string(tenant))[0].Stopped(v, b.Clock) })
	return stopped
}

var target = outbox.Subscribe{Surface: "qash", URL: "sealed", Secret: "sealed"}

func TestAPartnersWebhookFollowsAReplacedKeyAndStopsWithARevokedOne(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner()
	bank.By(p.Bank, p.Server, outbox.SetTarget, target)
	next := bank.By(p.Bank, p.Server, identity.ReplaceOwnKey, identity.NewKey{Prefix: "key", Hash: "next"})
	p.Equal(isStopped(p.Bank, p.Tenant.ID), false)
	bank.By(p.Bank, bank.Ana, identity.RevokePartnerKey, identity.PartnerKey{Partner: p.Tenant.ID, Key: next.ID})
	p.Equal(isStopped(p.Bank, p.Tenant.ID), true)
}

func TestAWebhookStopsWhenItsKeyExpiresAndGoesOnWhenItsURLIsSetAgain(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner()
	brief := bank.By(p.Bank, p.Server, identity.CreateKey, identity.NewKey{Prefix: "key", Hash: "brief", ExpiresAt: p.Clock.Add(store.Hour)})
	bank.By(p.Bank, brief.Actor(), outbox.SetTarget, target)
	p.Equal(isStopped(p.Bank, p.Tenant.ID), false)
	p.Advance(2 * store.Hour)
	p.Equal(isStopped(p.Bank, p.Tenant.ID), true)
	bank.By(p.Bank, p.Server, outbox.SetTarget, target)
	p.Equal(isStopped(p.Bank, p.Tenant.ID), false)
}

func TestAStoppedWebhookLosesNoEventBeforeOrAfterItsHandOver(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner()
	brief := bank.By(p.Bank, p.Server, identity.CreateKey, identity.NewKey{Prefix: "key", Hash: "brief", ExpiresAt: p.Clock.Add(store.Hour)})
	bank.By(p.Bank, brief.Actor(), outbox.SetTarget, target)
	var s store.ID
	p.Read(func(v *store.View) { s = outbox.OfTenant(v, string(p.Tenant.ID))[0].ID })
	wantBacklog := func(want int64) {
		t.Helper()
		p.Read(func(v *store.View) {
			p.Equal([]any{outbox.Backlog(v, s), outbox.CountsOf(v, string(p.Tenant.ID)).Refused, outbox.HasOld(v, p.Clock)}, []any{want, int64(0), false})
		})
	}
	p.Advance(2 * store.Hour)
	tell(p.Bank, "evt_1", slices.Repeat([]store.ID{s}, outbox.MaxWaiting+1)...)
	p.Advance(60 * store.Day)
	wantBacklog(outbox.MaxWaiting + 1)
	bank.By(p.Bank, p.Server, outbox.SetTarget, target)
	tell(p.Bank, "evt_2", s, s)
	wantBacklog(outbox.MaxWaiting + 3)
}
