package console

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
)

// overviewAlarms bounds the alarms that the overview names.
const overviewAlarms = 3

// withAlarms adds their number to the figures that end the blocks, and a notice if there is any.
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

// alarmText says since when an alarm is raised, its present cause, and what to do.
func (v *Visit) alarmText(a fsm.Alarm) HTML {
	reason := cmp.Or(a.Reason, "no reason given")
	cause := Text("Cause: %v.", reason)
	if a.Raised != 0 {
		cause = Text("Raised %v: %v.", v.When(a.Raised), reason)
	}
	kind := modules.AlarmKindOf(a.Kind)
	return Text("%v<br>%v<br>The manual has more in %v.", cause, kind.RemedyFor(a.Node), Mono(kind.ManualPath()))
}

// chainNotices is a notice about a broken chain, or none.
func chainNotices(v *Visit) []Block {
	scan, scanned := ledger.LatestScan(v.View)
	if !scanned || scan.OK {
		return nil
	}
	advice := Text("Have %v run on every node.", Mono("coffer verify"))
	return []Block{Notice{Tone: Failed, Title: "The chain is broken at entry " + Number(scan.BrokenAt), Text: advice}}
}

// splitNotices sets the notices among some blocks apart from the others.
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
