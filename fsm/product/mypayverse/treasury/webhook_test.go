package treasury_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/outbox"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/store"
)

func TestAWebhookStopsWhenTheOwnerWhoSetItLosesAccess(t *testing.T) {
	c := newCrew(t, fsm.NewestVersion)
	setWebhook := func(by string) {
		change := treasury.Change{Fields: []string{treasury.Webhook}, Profile: treasury.Profile{ID: c.ID, Webhook: "sealed"}, Secret: "sealed"}
		bank.By(c.Bank, c.people[by], treasury.Configure, change)
	}
	isStopped := func() (stopped bool) {
		c.Read(func(v *store.View) { stopped = outbox.OfTenant(v, string(c.ID))[0].Stopped(v, c.Clock) })
		return stopped
	}
	leaver := c.grants("lea", access.Owner, "olga", "otto")
	setWebhook("lea")
	c.Equal(isStopped(), false)
	c.revokes("olga", leaver)
	c.Equal(isStopped(), true)
	setWebhook("olga")
	c.Equal(isStopped(), false)
}
