package node

import (
	"context"
	"fmt"

	"github.com/dustin/go-humanize"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/alarm"
)

// roomAgain is the reason of no_space once its cause has ended, if it was raised before version 6. Only an operator ends it then.
const roomAgain = "the disk was nearly full, and has room again"

// report raises no_space while the disk is low, and ends it when the disk has room again. That takes
// an eighth of the reserve more, so a disk near the limit does not change the alarm at every look.
func (d *disk) report(alarms *alarm.Raiser) {
	limit := 4 * d.reserve
	present, isRaised := alarms.Find(fsm.NoSpace, alarms.NodeID)
	hasRoomAgain := isRaised && d.free() >= limit+d.reserve/8
	var err error
	switch {
	case d.low():
		reason := fmt.Sprintf("the disk has less than %s free, which is four times --disk-reserve", humanize.IBytes(uint64(limit)))
		err = alarms.Raise(context.Background(), fsm.NoSpace, alarms.NodeID, reason)
	case hasRoomAgain && present.Voters > 0:
		err = alarms.End(context.Background(), fsm.NoSpace, alarms.NodeID)
	case hasRoomAgain:
		err = alarms.Restate(context.Background(), fsm.NoSpace, alarms.NodeID, roomAgain)
	}
	if err != nil {
		d.logger.Warn("an alarm is not raised", "kind", fsm.NoSpace, "err", err)
	}
}

// handOverIfFull lets a voter with room lead, because this node stops when its disk is full, and makes no backups before that.
func (n *Node) handOverIfFull() {
	id := n.dir.Identity.NodeID
	if !n.leads() || !n.raiser.IsRaised(fsm.NoSpace, id) || fsm.LacksSpace(n.raiser.Stored()) {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), readPatience)
	defer cancel()
	for _, voter := range votersOf(n.cluster) {
		if !n.raiser.IsRaised(fsm.NoSpace, voter) && n.cluster.Transfer(ctx, voter) == nil {
			return
		}
	}
}

// votersOf lists the ids of the members with a vote.
func votersOf(c *cluster.Cluster) (ids []string) {
	for _, m := range c.Membership().Members {
		if m.Voter {
			ids = append(ids, m.ID)
		}
	}
	return ids
}
