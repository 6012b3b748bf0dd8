package tasks

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/fsm/modules"
	"coffer/http/api"
	"coffer/http/console"
)

var alarmDesk = &Desk{Path: "/alarm-tasks", Roles: []string{identity.OnCall}, Kinds: map[string]Kind{fsm.DisarmAlarm.Name: {Describe: describeDisarming}}}

// Part lets on-call disarm an alarm on its card.
func Part() console.Part {
	return console.Part{Common: console.Common{
		Label: "Cluster", Alarm: offerDisarming, Queues: MainQueues(alarmDesk.Queue()),
		Areas: func(c *console.Console) []api.Area { return alarmDesk.Areas(c) },
	}}
}

// MainQueues gives some queues to the main console, and none to the others. It is for console.Common.Queues.
func MainQueues(queues ...console.Queue) func(*console.Console) []console.Queue {
	return func(c *console.Console) []console.Queue {
		if c.Tenant() != identity.AEVION {
			return nil
		}
		return queues
	}
}

// offerDisarming offers nothing for an alarm that follows from the state, because that ends with its cause.
func offerDisarming(v *console.Visit, a fsm.Alarm, c *console.Card) {
	isStored := slices.ContainsFunc(fsm.Alarms(v.View), func(other fsm.Alarm) bool { return other.Kind == a.Kind && other.Node == a.Node })
	if !isStored || a.Kind == fsm.Superseded || !May(v, fsm.DisarmAlarm) {
		return
	}
	t := clerk.TaskOf("", fsm.DisarmAlarm, fsm.AlarmChange{Kind: a.Kind, Node: a.Node})
	c.Acts = append(c.Acts, alarmDesk.Ask(v, "Disarm…", t, NoteField("What was done about its cause", false)))
}

func describeDisarming(_ *console.Visit, t *clerk.Task) Description {
	a := clerk.InputOf(t, fsm.DisarmAlarm)
	return Description{
		Title: "Disarming the alarm " + a.Kind, Button: "Disarm the alarm", Done: "Disarmed the alarm",
		Effect: "Do this only once its cause is gone. If the alarm has frozen writes, they go on.",
		Fill: func(c *console.Card) {
			c.Facts = append(c.Facts, console.F("About", a.Node), console.F("What to do", modules.AlarmKindOf(a.Kind).RemedyFor(a.Node)))
		},
	}
}
