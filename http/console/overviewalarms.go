package console

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
)

// overviewAlarms is the maximum number of alarms that the overview page lists individually.
const overviewAlarms = 3

// withAlarms adds the alarms to the blocks of the overview page. If the last block is Figures, it gets the number of alarms. If
// any alarm is raised, a notice is put in front of the blocks.
func withAlarms(blocks []Block, alarms []fsm.Alarm) []Block {
	count := HTML("None")
	if len(alarms) > 0 {
		count = Fail(Link(Path("cluster"), Number(len(alarms))+" raised"))
		blocks = append([]Block{alarmNotice(alarms)}, blocks...)
	}
	last := len(blocks) - 1
	figures, areFigures := blocks[last].(Figures)
	if areFigures {
		blocks[last] = append(figures, F("Alarms", count))
	}
	return blocks
}

func alarmNotice(alarms []fsm.Alarm) Notice {
	notice := Notice{Tone: Failed, Title: Count(len(alarms), "alarm is raised", "alarms are raised")}
	for _, a := range alarms[:min(len(alarms), overviewAlarms)] {
		notice.Text += Text("%v (%v): %v<br>", Words(a.Kind), cmp.Or(a.Node, "the cluster"), cmp.Or(a.Reason, "no reason given"))
	}
	notice.Text += Link(Path("cluster"), "See all alarms")
	return notice
}

// alarmText describes an alarm: when it was raised, its current cause, and what to do about it.
func (v *Visit) alarmText(a fsm.Alarm) HTML {
	reason := cmp.Or(a.Reason, "no reason given")
	cause := Text("Cause: %v.", reason)
	if a.Raised != 0 {
		cause = Text("Raised %v: %v.", v.When(a.Raised), reason)
	}
	kind := modules.AlarmKindOf(a.Kind)
	return Text("%v<br>%v<br>The manual has more in %v.", cause, kind.RemedyFor(a.Node), Mono(kind.ManualPath()))
}

// chainNotices returns a notice if the latest scan has found the hash chain broken, and otherwise nil.
func chainNotices(v *Visit) []Block {
	scan, scanned := ledger.LatestScan(v.View)
	if !scanned || scan.OK {
		return nil
	}
	advice := Text("The ledger history failed its integrity check. Ask an operator to check each node: stop the node, then run %v.", Mono("coffer verify"))
	return []Block{Notice{Tone: Failed, Title: "The chain is broken at entry " + Number(scan.BrokenAt), Text: advice}}
}

// splitNotices separates the notices from the other blocks, and keeps the order within each group.
func splitNotices(blocks []Block) (notices, others []Block) {
	for _, block := range blocks {
		_, isNotice := block.(Notice)
		if isNotice {
			notices = append(notices, block)
		} else {
			others = append(others, block)
		}
	}
	return notices, others
}
