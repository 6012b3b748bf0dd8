package console

import (
	"sync"

	"coffer/fsm"
	"coffer/store"
)

// Limits of the attempts that one node records in a minute. The audit log is never shortened, so nobody may be able to flood it.
const (
	maxDenialsOfPerson = 5
	maxDenials         = 30
)

// denials counts the attempts that were recorded in the current minute.
type denials struct {
	mu     sync.Mutex
	minute store.Time
	count  int
	by     map[string]int
}

// admit reports whether one more attempt of a person may be recorded.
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

// recordDenial puts into the audit log that a member of staff has tried what their roles do not allow. The route must hold no
// text that the person has chosen. No view may be open.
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

// AsOperator is the reader as the actor of commands that only operators may submit. The caller has checked the reader's role.
func (v *Visit) AsOperator() fsm.Actor {
	return fsm.Actor{Kind: fsm.Operator, ID: v.who.ID, From: FromConsole}
}
