package console

import (
	"time"

	"coffer/store"
)

// Offsite is the status of the offsite store, as one node sees it. It is the zero value if the node has no offsite store.
type Offsite struct {
	Location string
	Leads    bool          // this node is the leader; only the leader knows Lag and Proven
	Lag      time.Duration // the age of the oldest entry that the store lacks
	Proven   store.Time    // when a base was last restored and verified; 0 for never
}

func (v *Visit) offsite(o Offsite) Block {
	switch {
	case o.Location == "":
		return Paragraph(Text("This node has no offsite store for continuous backups. To add one, start the node with %v.", Mono("--offsite")))
	case !o.Leads:
		return Paragraph(Text("Offsite store: %v. To see how up to date it is, open the console on the leader node.", Mono(o.Location)))
	}
	lag := o.Lag.Round(100 * time.Millisecond).String()
	if o.Proven == 0 {
		return Paragraph(Text("Offsite store: %v, %v behind the live data. No backup in it has been restore-tested yet.", Mono(o.Location), lag))
	}
	return Paragraph(Text("Offsite store: %v, %v behind the live data. Last successful restore test: %v.", Mono(o.Location), lag, v.When(o.Proven)))
}
