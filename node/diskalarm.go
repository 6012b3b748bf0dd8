package node

import (
	"context"
	"fmt"

	"coffer/fsm"
	"coffer/node/alarm"
)

// roomAgain is the reason of no_space once its cause has ended. Only an operator lets writes go on.
const roomAgain = "the disk was nearly full, and has room again"

// report raises no_space while the disk is low, and says in that alarm when it has room again. That
// takes one reserve more, so a disk near the limit does not change the reason at every look.
func (d *disk) report(alarms *alarm.Raiser) {
	present, raised := alarms.Find(fsm.NoSpace, alarms.NodeID)
	saysLow := raised && present.Reason != roomAgain
	var err error
	switch {
	case !saysLow && d.low():
		err = alarms.Raise(context.Background(), fsm.NoSpace, alarms.NodeID, fmt.Sprintf("%d bytes are left", d.free()))
	case saysLow && d.reserve > 0 && d.free() >= 5*d.reserve:
		err = alarms.Restate(context.Background(), fsm.NoSpace, alarms.NodeID, roomAgain)
	}
	if err != nil {
		d.logger.Warn("an alarm is not raised", "kind", fsm.NoSpace, "err", err)
	}
}
