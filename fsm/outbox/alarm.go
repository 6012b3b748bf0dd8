package outbox

import "coffer/fsm"

// raiseLost raises the alarm about a tenant whose subscriber will not get an event. Its reason names the first such loss.
func raiseLost(ctx *fsm.Context, tenant, reason string) {
	if !fsm.LegacyLacksAlarm(ctx, fsm.WebhookLost) {
		fsm.Raise(ctx, fsm.Alarm{Kind: fsm.WebhookLost, Node: tenant, Reason: reason})
	}
}
