package node

import (
	"context"
	"fmt"

	"github.com/dustin/go-humanize"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/alarm"
)

// roomAgain becomes the reason of a no_space alarm that was raised before state-machine version 6, once the disk has space
// again. Only an operator can end such an alarm.
const roomAgain = "the disk was nearly full, but has enough free space again"

// report raises the no_space alarm while the disk is low on space, and ends it when space is available again. Ending it
// requires an extra eighth of the reserve, so that the alarm does not flap on a disk that is near the limit.
func (d *disk) report(alarms *alarm.Raiser) {
	limit := 4 * d.reserve
	present, isRaised := alarms.Find(fsm.NoSpace, alarms.NodeID)
	hasRoomAgain := isRaised && d.free() >= limit+d.reserve/8
	var err error
	switch {
	case d.low():
		reason := fmt.Sprintf("the disk has less than %s free (four times --disk-reserve); free some space, or enlarge the disk", humanize.IBytes(uint64(limit)))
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

// handOverIfFull transfers the leadership to a voter with free disk space if this node leads and has a no_space alarm. Such
// a node is a poor leader: it makes no backups, and stops once its disk is full.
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
