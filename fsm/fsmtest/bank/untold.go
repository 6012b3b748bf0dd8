package bank

import (
	"fmt"
	"regexp"
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

var ofScreening = regexp.MustCompile(`(?i)cas_|rpt_|screen|sanction|blocked`)

// CheckUntold fails if anything that a user or their partner can read names a case, a report or screening:
// an event, a notification, a history or an audit trail. Mails and webhooks are written from these.
func (b *Bank) CheckUntold(tenant string, user store.ID) {
	b.Helper()
	var told []any
	b.Read(func(v *store.View) {
		isPartner := identity.PlatformOf(v, tenant) != tenant
		for i := range outbox.Length(v) {
			if e := outbox.At(v, i); slices.Contains(e.Users, user) || isPartner && e.Tenant == tenant {
				told = append(told, e)
			}
		}
		for i := range history.Length(v) {
			if e := history.At(v, i); e.HeardBy(user, rbac.Customer) {
				told = append(told, e)
			}
		}
		for _, n := range outbox.Notices(v, user, 0) {
			told = append(told, n)
		}
		for _, trail := range []identity.Trail{identity.AuthTrail, identity.MoneyTrail} {
			for _, row := range identity.AuditOf(v, tenant, trail, user, 0) {
				told = append(told, row)
			}
		}
	})
	if len(told) == 0 {
		b.Errorf("%s of %s has been told nothing at all", user, tenant)
	}
	for _, row := range told {
		if text := fmt.Sprint(row); ofScreening.MatchString(text) {
			b.Errorf("%s can read %s", user, text)
		}
	}
}
