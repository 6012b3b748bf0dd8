package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"coffer/fsm"
	"coffer/store"
)

const (
	// archiveAlarmStep is the pause between two comparisons of the alarm with what the scan knows.
	archiveAlarmStep = 500 * time.Millisecond
	// archiveAlarmVersion is the state-machine version from which the alarm may enter the log.
	archiveAlarmVersion = 3
)

var errUnreadSinceStart = errors.New("an alarm names it, and it has not been verified since the start")

// archiveAlarm tells the operator what the scan of this node's archive has found.
type archiveAlarm struct {
	node    *Node
	resumed bool // the scan has heard of an alarm from before this start
	logged  int  // how many files could not be read at the last step
	alerted bool // the alert URL was told, while there could be no alarm
}

// watchArchive scans the archive until the node stops. A node without an archive has nothing to scan,
// and only ends an alarm that it may have raised before.
func (n *Node) watchArchive() {
	ctx, cancel := n.untilStopping(context.Background())
	defer cancel()
	if n.archive.Disk.Dir != "" {
		n.background.Go(func() { n.archive.Run(ctx) })
	}
	alarm := archiveAlarm{node: n}
	n.every(archiveAlarmStep, func() { alarm.step(ctx) })
}

func (a *archiveAlarm) step(ctx context.Context) {
	n := a.node
	defer store.OnDamage(n.fatal)
	a.log(n.archive.Problems())
	switch {
	case !n.caughtUp.Load(): // It may not know its own alarm yet.
	case !n.votes(): // The cluster would refuse it, and put each attempt into the audit log.
	case n.machine.Version() < archiveAlarmVersion:
		a.alert(n.archive.Problems())
	default:
		a.update(ctx)
	}
}

func (a *archiveAlarm) log(problems []*store.ArchiveError) {
	switch {
	case len(problems) == a.logged:
	case len(problems) == 0:
		a.node.logger.Info("all archive files can be read again")
	default:
		a.node.logger.Error("an archive file is not in place, or is damaged: payments go on, and coffer archive list shows all such files",
			"files", len(problems), "file", problems[0].File, "err", problems[0].Err)
	}
	a.logged = len(problems)
}

// alert stands in for the alarm until the upgrade is finalized. Only a leader calls the alert URL.
func (a *archiveAlarm) alert(problems []*store.ArchiveError) {
	n := a.node
	due := len(problems) > 0 && n.cluster.Status().State == "Leader"
	if due && !a.alerted {
		n.alert("node " + n.dir.Identity.NodeID + " cannot read " + problems[0].Error())
	}
	a.alerted = due
}

// update keeps the alarm as it is while the file that it names has a problem. What fails is tried
// again at the next step.
func (a *archiveAlarm) update(ctx context.Context) {
	n := a.node
	reason, _ := a.raised()
	if !a.resumed {
		a.resume(reason)
	}
	problems := n.archive.Problems()
	if slices.ContainsFunc(problems, func(p *store.ArchiveError) bool { return strings.Contains(reason, p.File) }) {
		return
	}
	var err error
	if len(problems) == 0 {
		err = n.raiser.End(ctx, fsm.ArchiveUnreadable, n.dir.Identity.NodeID)
	} else {
		err = n.raiser.Raise(ctx, fsm.ArchiveUnreadable, n.dir.Identity.NodeID, fmt.Sprintf("%v; coffer archive list on that node shows all such files", problems[0]))
	}
	if err != nil {
		n.logger.Warn("an alarm is not changed", "kind", fsm.ArchiveUnreadable, "err", err)
	}
}

// resume keeps a restart from ending the alarm: the file that it names must be verified first.
func (a *archiveAlarm) resume(reason string) {
	n := a.node
	a.resumed = true
	if reason == "" || n.archive.Disk.Dir == "" {
		return
	}
	for _, f := range n.neededArchiveFiles() {
		if strings.Contains(reason, f.Name()) {
			n.archive.Failed(f, errUnreadSinceStart)
		}
	}
}

func (a *archiveAlarm) raised() (reason string, raised bool) {
	v := a.node.db.Latest()
	defer v.Close()
	for _, alarm := range fsm.Alarms(v) {
		if alarm.Kind == fsm.ArchiveUnreadable && alarm.Node == a.node.dir.Identity.NodeID {
			return alarm.Reason, true
		}
	}
	return "", false
}

// watchArchive exports what this node knows itself, which needs neither a leader nor a finalized upgrade.
func (m *metrics) watchArchive(n *Node) {
	m.registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "coffer_archive_unreadable_files", Help: "Archive files that are missing or damaged on this node, or whose disk does not answer.",
	}, func() float64 { return float64(len(n.archive.Problems())) }))
}
