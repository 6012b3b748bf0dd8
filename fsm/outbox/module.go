package outbox

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "outbox",
		Tables: fsm.Tables{Unbound: []store.Shape{
			events, notices, inboxes, marks, sweeps, subscriptions, letters, deliveries, backlogs, counts,
			days, positions, mails, waiting, postboxes, digests, published, archive, attemptLog, postponed,
		}},
		Commands: []fsm.Handler{
			fsm.Handle(AddSubscription, subscribe), fsm.Handle(ChangeSubscription, changeSubscription), fsm.Handle(SetTarget, setTarget),
			fsm.Handle(RevokeSubscription, revokeSubscription), fsm.Handle(DispatchLetters, dispatch),
			fsm.Handle(RecordAttempts, recordAttempts), fsm.Handle(ResendDelivery, resend), fsm.Handle(SendTest, sendTest),
			fsm.Handle(AddEndpoint, addEndpoint), fsm.Handle(ChangeEndpoint, changeEndpoint), fsm.Handle(RemoveEndpoint, removeEndpoint), fsm.Handle(ResendLetter, resendLetter),
			fsm.Handle(DispatchPostponed, dispatchPostponed),
			fsm.Handle(ForgetDeliveries, forget), fsm.Handle(RecordMails, recordMails),
			fsm.Handle(MailNews, mailNews), fsm.Handle(ReadNotice, readNotice), fsm.Handle(ReadNotices, readNotices), fsm.Handle(ChangePreferences, changePreferences),
		},
		Listens: []fsm.Listener{identity.AccountDeleted.Listen(ownerLeaves), identity.Claimed.Listen(ownerLeaves),
			identity.MailDue.Listen(mailDue), identity.StatusChanged.Listen(statusChanged), identity.KeyReplaced.Listen(followKey)},
		Invariants: []fsm.Invariant{
			{Name: "deliveries belong to subscriptions and letters", Check: deliveriesWhole},
			{Name: "queues know their next delivery", Check: queuesScheduled},
			{Name: "subscriptions and deliveries are counted", Check: countsRight},
			{Name: "what waits for a subscription is counted", Check: backlogsRight},
			{Name: "deliveries are counted by day", Check: daysCounted},
			{Name: "the first delivery of a line is due", Check: linesMove},
			{Name: "archived letters are listed", Check: archiveListed},
			{Name: "waiting mails are counted", Check: countedMails},
			{Name: "unread notices are counted", Check: unreadCounted},
		},
	}
}

func deliveriesWhole(v *store.View) error {
	copies := map[store.ID]int64{}
	for _, d := range deliveries.Scan(v, store.All{}, nil) {
		if s, ok := subscriptions.Get(v, d.Subscription); !ok || s.Tenant != d.Tenant {
			return fmt.Errorf("delivery %s goes to no subscription of %q: %s", d.ID, d.Tenant, d.Subscription)
		}
		copies[d.Letter]++
	}
	for _, a := range archive.Scan(v, store.All{}, nil) {
		copies[a.Letter]++
	}
	kept := 0
	for _, l := range letters.Scan(v, store.All{}, nil) {
		if kept++; l.Copies != copies[l.ID] || l.Copies == 0 {
			return fmt.Errorf("webhook event %s has %d deliveries, but the stored count is %d", l.ID, copies[l.ID], l.Copies)
		}
	}
	if kept != len(copies) {
		return fmt.Errorf("deliveries refer to %d webhook events, but %d are stored", len(copies), kept)
	}
	return nil
}

func queuesScheduled(v *store.View) error {
	for _, s := range subscriptions.Scan(v, store.All{}, nil) {
		var next store.Time
		for _, d := range Due(v, s.ID) {
			if !s.Disabled {
				next = max(d.NextAt, s.RestsUntil)
			}
			break
		}
		if s.NextAt != next {
			return fmt.Errorf("the next delivery to %s is due at %s, not %s", s.ID, next, s.NextAt)
		}
	}
	return nil
}

func countsRight(v *store.View) error {
	right := map[string]*Counts{}
	of := func(tenant string) *Counts {
		if right[tenant] == nil {
			right[tenant] = &Counts{Tenant: tenant}
		}
		return right[tenant]
	}
	for _, s := range subscriptions.Scan(v, store.All{}, nil) {
		if s.RevokedAt == 0 && s.Subject == "" {
			of(s.Tenant).Subscriptions++
		}
		if s.RevokedAt == 0 && s.Number != 0 {
			of(s.Tenant).Endpoints++
		}
	}
	for _, d := range deliveries.Scan(v, store.All{}, nil) {
		of(d.Tenant).add(d.Status, 1)
	}
	for _, c := range AllCounts(v) {
		of(c.Tenant).Refused = c.Refused // nothing is left of those
		if *of(c.Tenant) != c {
			return fmt.Errorf("%q has %+v, %+v are counted", c.Tenant, *of(c.Tenant), c)
		}
		delete(right, c.Tenant)
	}
	if len(right) > 0 {
		return fmt.Errorf("%d tenants are not counted", len(right))
	}
	return nil
}
