package tasks

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/http/console"
)

// Part has the routes and the queue of all tasks, and lets on-call disarm an alarm on its card.
func Part() console.Part {
	isTask := func(w *approval.Wish) bool { return w.Act.Command == clerk.Do.Name }
	queue := Queue(identity.AEVION, taskRoles(), isTask)
	return console.Part{Common: console.Common{Label: "Requests", Alarm: offerDisarming, Queues: MainQueues(queue), Areas: areas}}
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
	if !isStored || a.Kind == fsm.Superseded || a.Kind == fsm.HistoryLost || !May(v, fsm.DisarmAlarm) {
		return
	}
	t := clerk.TaskOf("", fsm.DisarmAlarm, fsm.AlarmChange{Kind: a.Kind, Node: a.Node})
	c.Acts = append(c.Acts, Ask(v, "Disarm…", t, NoteField("What was done about its cause", false)))
}
