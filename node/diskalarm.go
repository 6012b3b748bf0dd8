package node

import (
	"context"
	"fmt"

	"github.com/dustin/go-humanize"

	"coffer/fsm"
	"coffer/node/alarm"
)

// roomAgain is the reason of no_space once its cause has ended. Only an operator lets writes go on.
const roomAgain = "the disk was nearly full, and has room again"

// report raises no_space while the disk is low, and says in that alarm when it has room again. That takes
// an eighth of the reserve more, so a disk near the limit does not change the reason at every look.
func (d *disk) report(alarms *alarm.Raiser) {
	limit := 4 * d.reserve
	var err error
	switch {
	case d.low():
		reason := fmt.Sprintf("the disk has less than %s free, which is four times --disk-reserve", humanize.IBytes(uint64(limit)))
		err = alarms.Raise(context.Background(), fsm.NoSpace, alarms.NodeID, reason)
	case alarms.IsRaised(fsm.NoSpace, alarms.NodeID) && d.free() >= limit+d.reserve/8:
		err = alarms.Restate(context.Background(), fsm.NoSpace, alarms.NodeID, roomAgain)
	}
	if err != nil {
		d.logger.Warn("an alarm is not raised", "kind", fsm.NoSpace, "err", err)
	}
}
