package console

import (
	"sync"

	"coffer/fsm"
	"coffer/store"
)

// These limits cap how many denied attempts one node records in a minute, for one person and in total. The audit log is never
// truncated, so nobody must be able to flood it.
const (
	maxDenialsOfPerson = 5
	maxDenials         = 30
)

// denials counts the denied attempts that were recorded in the current minute, in total and by person.
type denials struct {
	mu     sync.Mutex
	minute store.Time
	count  int
	by     map[string]int
}

// admit reports whether one more denied attempt by a person may be recorded, and counts it if so.
func (d *denials) admit(person string, now store.Time) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	minute := now / store.Time(store.Minute)
	if minute != d.minute {
		d.minute = minute
		d.count = 0
		d.by = map[string]int{}
	}
	if d.count == maxDenials || d.by[person] == maxDenialsOfPerson {
		return false
	}
	d.count++
	d.by[person]++
	return true
}

// recordDenial writes to the audit log that a member of staff has tried something that their roles do not allow. It records
// only attempts in the main console. The route must not contain text that the person has chosen, and the caller must not have a
// view open.
func (v *Visit) recordDenial(method, route string) {
	isStaff := v.console.main() && v.who.Kind == fsm.User && len(v.roles) > 0
	if !isStaff || !v.console.denials.admit(v.who.ID, v.Now()) {
		return
	}
	note := fsm.Note{Action: "denied", About: method + " " + route}
	_, err := fsm.RecordAction.Submit(looker{v.Call.Aside(), v.AsOperator()}, v.console.Proposer, note)
	if err != nil {
		v.console.Logger.Warn("an attempt that a role does not allow was not recorded", "err", err)
	}
}

// AsOperator returns an actor with which the reader can submit commands that are reserved for operators. It checks nothing, so
// the caller must have checked the reader's role.
func (v *Visit) AsOperator() fsm.Actor {
	return fsm.Actor{Kind: fsm.Operator, ID: v.who.ID, From: FromConsole}
}
