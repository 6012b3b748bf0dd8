package fsm

import (
	"slices"

	"coffer/store"
)

// Expiring is the kind of the alarm about a certificate, key or token that expires soon, or has expired.
const Expiring = "expiring"

// RestartBlocked is the kind of the alarm about a running node that would fail to restart, because the key service does not
// unwrap its secrets.
const RestartBlocked = "restart_blocked"

// NotSigning is the kind of the alarm about a node that cannot sign checkpoints, although it has keys or the cluster has
// signed before.
const NotSigning = "not_signing"

// Repaired is the kind of the alarm about a node that has found its files damaged, and has repaired them.
const Repaired = "repaired"

// Unrecovered is the kind of the alarm about writes that are in the offsite store, but that a recovery has not replayed.
const Unrecovered = "unrecovered"

// WebhookLost is the kind of the alarm about a tenant that has missed a webhook, because its delivery was abandoned or it
// was never queued.
const WebhookLost = "webhook_lost"

// AlarmVersion returns the first state-machine version in which RaiseAlarm accepts the given kind of alarm. It returns 0
// for a kind that needs no particular version.
func AlarmVersion(kind string) uint32 {
	switch {
	case kind == Safeguarding:
		return 2
	case kind == ArchiveUnreadable, IsSiteAlarm(kind):
		return 3
	case kind == Expiring, kind == RestartBlocked, kind == NotSigning:
		return 4
	case kind == Repaired, kind == Unrecovered, kind == WebhookLost:
		return 5
	case kind == HistoryLost:
		return 6
	}
	return 0
}

// StopWrites reports whether the given alarms make the cluster refuse business writes. One alarm of a freezing kind is
// enough, except that NoSpace alarms count only once the voters with free disk space are no longer a majority.
func StopWrites(raised []Alarm) bool {
	return slices.ContainsFunc(raised, func(a Alarm) bool { return freezing[a.Kind] && a.Kind != NoSpace }) || LacksSpace(raised)
}

// AlarmOf returns the raised alarm with the given kind and subject. The subject is usually a node id, but some kinds use
// another value, such as a tenant or an epoch.
func AlarmOf(r store.Reader, kind, about string) (Alarm, bool) {
	return alarms.Get(r, store.PairOf(store.ID(kind), store.ID(about)))
}

// RestateAlarm updates the reason and the voter count of a raised alarm, and keeps the time at which it was raised. It
// never raises an alarm, so a delayed update from a node cannot bring back one that an operator has disarmed.
var RestateAlarm = Command[AlarmChange, Nothing]{
	Name: "system.restate_alarm/1", Since: 4, System: true, Rejects: Rejections{ErrNotPermitted, ErrAlarmNotFound},
	Words: Words{Act: "restate the cause of the alarm {Kind}", Group: "cluster"},
}

func restateAlarm(ctx *Context, c AlarmChange) (Nothing, error) {
	if ctx.Actor.Kind != Node {
		return Nothing{}, ErrNotPermitted
	}
	alarm, raised := AlarmOf(ctx, c.Kind, c.Node)
	if !raised {
		return Nothing{}, ErrAlarmNotFound
	}
	alarm.Reason = c.Reason
	alarm.Voters = c.Voters
	alarms.Put(ctx, alarm)
	return Nothing{}, nil
}
