package fsm

import (
	"slices"

	"coffer/store"
)

// Expiring is the kind of the alarm about a certificate, key or token that expires soon, or has expired.
const Expiring = "expiring"

// RestartBlocked is the kind of the alarm about a node that runs, but could not start again, because the key service does not unwrap its secrets.
const RestartBlocked = "restart_blocked"

// NotSigning is the kind of the alarm about a node that cannot sign checkpoints, although it has keys or the cluster has signed before.
const NotSigning = "not_signing"

// Repaired is the kind of the alarm about a node that has found its files damaged, and has repaired them.
const Repaired = "repaired"

// Unrecovered is the kind of the alarm about writes that the offsite store has, and that a recovery has left out.
const Unrecovered = "unrecovered"

// WebhookLost is the kind of the alarm about a tenant with a webhook that was given up, or was never queued.
const WebhookLost = "webhook_lost"

// AlarmVersion is the state-machine version from which RaiseAlarm takes a kind.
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

// StopWrites reports whether business writes are refused while some alarms are raised.
func StopWrites(raised []Alarm) bool {
	return slices.ContainsFunc(raised, func(a Alarm) bool { return freezing[a.Kind] && a.Kind != NoSpace }) || LacksSpace(raised)
}

// AlarmOf returns the stored alarm of a kind about a node, or about whatever else the kind names.
func AlarmOf(r store.Reader, kind, about string) (Alarm, bool) {
	return alarms.Get(r, store.PairOf(store.ID(kind), store.ID(about)))
}

// RestateAlarm replaces the reason of a raised alarm and keeps its start. It never raises one,
// so a node that is late cannot undo an operator's disarming.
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
