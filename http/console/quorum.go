package console

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/http/admin"
)

// maxBehind is how many entries a member may lag, as for its readiness.
const maxBehind = 1000

// behind is how many entries a member has applied less than the foremost.
func (h Health) behind(m admin.Member) uint64 {
	newest := m.Applied
	for _, other := range h.Members {
		newest = max(newest, other.Applied)
	}
	return newest - m.Applied
}

func (h Health) keepsUp(m admin.Member) bool { return m.Reachable && h.behind(m) <= maxBehind }

func (h Health) hasMember(id string) bool {
	return slices.ContainsFunc(h.Members, func(m admin.Member) bool { return m.ID == id })
}

// quorum counts the members that keep up, and the voters among them beyond a majority.
func (h Health) quorum() (healthy, spare int) {
	voters := 0
	for _, m := range h.Members {
		if m.Voter {
			voters++
		}
		if h.keepsUp(m) {
			healthy++
		}
		if m.Voter && h.keepsUp(m) {
			spare++
		}
	}
	return healthy, spare - (voters/2 + 1)
}

// verdict says the worst that is true of the cluster, and what one more failure would mean.
func (h Health) verdict(alarms []fsm.Alarm) (headline string, outlook HTML) {
	healthy, spare := h.quorum()
	outlook = "If one voting node fails now, the cluster loses its majority, and payments stop until that node is back."
	if spare > 0 {
		outlook = Text("If %v, payments continue after a few seconds.", Count(spare, "node fails", "nodes fail"))
	}
	switch all := len(h.Members); {
	case h.Leader == "":
		return "This node cannot reach a leader", "The node accepts no payments until a majority of the voting nodes can reach each other. Nothing that was confirmed is lost."
	case len(alarms) > 0 && !slices.ContainsFunc(alarms, func(a fsm.Alarm) bool { return a.Kind != fsm.OffsiteBehind && a.Kind != fsm.OffsiteDamaged }):
		return Count(len(alarms), "alarm is raised", "alarms are raised"), "The continuous backup in the offsite store is behind or damaged. Payments continue, unless the nodes are configured to wait for the offsite store."
	case fsm.StopWrites(alarms):
		return Count(len(alarms), "alarm is raised", "alarms are raised"), "No payment is accepted while a disk is full, nodes disagree about the data, or another site has replaced this cluster in a site failover. Each alarm says what to do."
	case len(alarms) > 0:
		return Count(len(alarms), "alarm is raised", "alarms are raised"), "None of the alarms blocks writes, so payments continue."
	case all == 0:
		return "This node has just started", ""
	case healthy < all:
		return fmt.Sprintf("Only %d of %d nodes %s healthy", healthy, all, map[bool]string{true: "is", false: "are"}[healthy == 1]), outlook
	case len(h.Reasons) > 0:
		return "This node is not ready", ""
	case all == 1:
		return "The only node is healthy", "If this node fails, payments stop until it is back. No alarm is active now."
	}
	return fmt.Sprintf("All %d nodes are healthy", healthy), outlook + " No alarm is active now."
}
