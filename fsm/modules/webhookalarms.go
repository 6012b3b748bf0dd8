package modules

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/outbox"
	"coffer/store"
)

// WebhookStopped is the kind of the standing alarm about a webhook whose key or person has lost access. It is about LEDGER/ID,
// TENANT/NUMBER for an endpoint of VaultsPay, and otherwise TENANT.
const WebhookStopped = "webhook_stopped"

func stoppedWebhookAlarms(r store.Reader) (alarms []fsm.Alarm) {
	v, isView := r.(*store.View)
	if !isView {
		return nil
	}
	for _, counts := range outbox.AllCounts(v) {
		for _, s := range outbox.OfTenant(v, counts.Tenant) {
			if s.Stopped(v, v.Applied().Time) {
				alarms = append(alarms, stoppedWebhookAlarm(&s))
			}
		}
	}
	return alarms
}

func stoppedWebhookAlarm(s *outbox.Subscription) fsm.Alarm {
	subject, name := s.Tenant, fmt.Sprintf("the webhook of %s at %s", s.Tenant, s.Surface)
	switch {
	case s.Surface == book.Platform:
		subject, name = s.Tenant+"/"+webhook.ID(s), fmt.Sprintf("the webhook %s of the ledger %s", webhook.ID(s), s.Tenant)
	case s.Number != 0:
		subject, name = fmt.Sprintf("%s/%d", s.Tenant, s.Number), fmt.Sprintf("the webhook endpoint %d of %s at %s", s.Number, s.Tenant, s.Surface)
	}
	reason := fmt.Sprintf("%s has stopped, because the access of %s has ended; its events wait", name, s.Holder)
	if s.Decides() {
		reason += ", and card payments are decided by its onTimeout"
	}
	return fsm.Alarm{Kind: WebhookStopped, Node: subject, Reason: reason}
}
