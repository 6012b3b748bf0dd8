package node

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	coffer "coffer/http"
	"coffer/http/api"
	"coffer/store"
)

// faults sorts what this node knows to be wrong by its parts. Details are for operators,
// see Reasons.
func (n *Node) faults() (f api.Faults) {
	state := n.readiness()
	v := n.db.Latest()
	defer v.Close()
	if state.broken != nil || n.keys.MissingDataKey(v) != "" {
		f.Storage, state.broken = "this node cannot use its stored data", nil
	}
	for _, alarm := range fsm.Alarms(v) {
		if alarm.Kind == fsm.NoSpace {
			f.Disk = "the disk of a voting node is nearly full"
			continue
		}
		state.alarms = append(state.alarms, alarm)
	}
	if reasons := state.reasons(coffer.RoleAny); len(reasons) > 0 {
		f.Raft = reasons[0]
	}
	if scan, done := ledger.LatestScan(v); done && !scan.OK {
		f.Ledger = "the latest verification found the hash chain broken"
	}
	f.Mail = n.mailFault(v)
	return f
}

func (n *Node) mailFault(v *store.View) string {
	if n.mailIsOff() {
		return "no mail server is set"
	}
	if next, _ := store.Collect(outbox.MailsDue(v), 1); len(next) > 0 && next[0].Attempts > 0 {
		return "the mail server has not accepted a queued mail"
	}
	return ""
}
