package console

import (
	"cmp"
	"iter"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/modules"
	"coffer/fsm/screening"
	"coffer/store"
)

func alarmQueue() Queue {
	return QueueOf[fsm.Alarm]{
		Kind:  "Alarms",
		Roles: []string{identity.OnCall},
		Rows: func(v *Visit) iter.Seq2[store.Cursor, fsm.Alarm] {
			return func(yield func(store.Cursor, fsm.Alarm) bool) {
				for _, a := range modules.Alarms(v.View) {
					if !yield(nil, a) {
						return
					}
				}
			}
		},
		Matter: func(v *Visit, a fsm.Alarm) Matter {
			return Matter{ID: store.ID(a.Kind + "-" + strings.ReplaceAll(a.Node, "/", "~")), Since: cmp.Or(a.Raised, store.TimeOf(v.Call.Time()))}
		},
		Head: func(v *Visit, a fsm.Alarm) Card {
			c := Card{Title: Text("Alarm: %v", Words(a.Kind)), Asked: "The alarm stays raised until its cause is fixed."}
			if a.Raised != 0 {
				c.Asked = Text("Raised %v.", v.When(a.Raised))
			}
			return c
		},
		Fill: func(v *Visit, a fsm.Alarm, c *Card) {
			c.Facts, c.Note = Facts{F("About", a.Node), F("Reason", a.Reason), F("What to do", modules.AlarmKindOf(a.Kind).RemedyFor(a.Node))}, Link(Path("cluster"), "See the cluster")
			for _, common := range v.console.trunk.common {
				if common.Alarm != nil {
					common.Alarm(v, a, c)
				}
			}
		},
	}
}

// dangerQueue is what operators have asked for at a machine, where it is decided too. Its
// details may name customers, whom on-call does not see.
func dangerQueue() Queue {
	return QueueOf[approval.Wish]{
		Roles: []string{identity.OnCall},
		Kind:  "Second approvals",
		Index: WaitingWishes(""),
		Matter: func(_ *Visit, w approval.Wish) Matter {
			if w.Act.Command == screening.Decide.Name { // The page of its case shows it.
				return Matter{}
			}
			return Matter{ID: w.ID, Since: w.CreatedAt, Others: true}
		},
		Head: func(v *Visit, w approval.Wish) Card {
			return Card{Title: Text("Dangerous action requested by %v: %v", w.From, modules.WordsOf(w.Act.Command).ForInput(w.Act.Payload).RequestTitle), Asked: Text("Requested %v. A second operator must approve or reject it on a node’s command line.", v.When(w.CreatedAt))}
		},
		Fill: func(v *Visit, w approval.Wish, c *Card) {
			c.Facts = Facts{F("Command", Mono(w.Act.Command)), F("To review", Mono("coffer approval show "+w.ID)), F("To approve", Mono("coffer approval approve "+w.ID))}
			c.Note = v.WishEnds(w)
		},
	}
}
