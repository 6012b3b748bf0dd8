package node

import (
	"cmp"
	"context"
	"crypto"
	"time"

	"github.com/hashicorp/raft"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/http/api/personal"
	"coffer/node/alarm"
	"coffer/node/archiver"
	"coffer/node/backup"
	"coffer/node/datadir"
	"coffer/node/history"
	"coffer/node/keyring"
	"coffer/node/membership"
	"coffer/node/offsite/site"
	"coffer/node/repair"
	"coffer/node/unserved"
	"coffer/store"
)

// This file wires each part of a node to its dependencies. Several parts are created before the cluster, because the cluster
// calls them. Those parts reach the cluster through closures, none of which is called until the cluster is open.

func (n *Node) wireAlarms() {
	n.raiser = &alarm.Raiser{
		NodeID: n.dir.Identity.NodeID,
		Read: func(read func(*store.View)) {
			v := n.db.Latest()
			defer v.Close()
			read(v)
		},
		Proposer: n,
		Votes:    func(id string) bool { return n.cluster.Votes(id) },
		Voters:   func() int { return len(votersOf(n.cluster)) },
		Logger:   n.logger,
	}
}

// wireArchive creates the archiver, and mounts its disk in the store. Views, archiving runs and the scan of the archive thus
// share one ArchiveDisk and its limits.
func (n *Node) wireArchive() {
	n.archive = archiver.NewService(archiver.Config{
		Disk:     cmp.Or(n.config.ArchiveDisk, store.NewArchiveDisk(datadir.ArchiveDirOf(n.dir.Path, n.config.ArchiveDir, n.config.IsArchiveDirFlag))),
		Owner:    n.dir.Identity.ClusterID + "-" + n.dir.Identity.NodeID,
		Salts:    n.salts,
		Latest:   n.db.Latest,
		Reader:   n,
		Proposer: n,
		Uploader: func(ctx context.Context) (func(context.Context, store.ArchiveFile) error, map[string]bool, error) {
			return n.site.ArchiveUploader(ctx)
		},
		BackUp:      func(ctx context.Context) error { return n.backups.CopyArchive(ctx) },
		Alarms:      n.raiser,
		HasCaughtUp: n.caughtUp.Load,
		Fatal:       n.fatal,
		Logger:      n.logger,
	})
	n.db.MountDisk(n.archive.Disk)
}

func (n *Node) wireKeys() (err error) {
	n.personal, err = personal.New(personal.Options{Given: n.given, Reader: n, RehearsalID: rehearsalID(n.dir)})
	if err != nil {
		return err
	}
	n.keys = &keyring.Keyring{
		Dir:      n.dir,
		Mode:     n.config.Mode,
		Secrets:  n.config.Secrets,
		Salt:     n.salt,
		Salts:    n.salts,
		Given:    n.given,
		Personal: n.personal,
		DB:       n.db,
		Reader:   n,
		Proposer: n,
		Broken: func() error {
			if err := n.broken.Load(); err != nil {
				return *err
			}
			return nil
		},
		Logger: n.logger,
	}
	return nil
}

func (n *Node) admitter() *membership.Admitter {
	return &membership.Admitter{
		Dir:      n.dir,
		Keys:     n.keys,
		Reader:   n,
		Proposer: n,
		// A restored cluster admits nobody while it removes its former members and finalizes its upgrade.
		MayAdmit: func(ctx context.Context) bool { return n.hasOpened(ctx) && n.isEpochRecorded() },
		AddNonvoter: func(ctx context.Context, previous uint64, id, address string) (uint64, error) {
			return n.cluster.AddNonvoter(ctx, previous, id, address)
		},
		Remove: func(ctx context.Context, previous uint64, id string) (uint64, error) {
			return n.cluster.Remove(ctx, previous, id)
		},
		Members: func() []cluster.Member { return n.cluster.Membership().Members },
		Logger:  n.logger,
	}
}

func (n *Node) certifier() *membership.Certifier {
	return &membership.Certifier{
		Dir:     n.dir,
		Votes:   n.votes,
		Members: func() []cluster.Member { return n.cluster.Membership().Members },
		Ask: func(ctx context.Context, m cluster.Member, key crypto.Signer) ([]byte, error) {
			return n.cluster.AskCertificate(ctx, m, key)
		},
		Expiry:      func() time.Time { return n.port.Expiry() },
		ReloadEvery: reloadEvery,
		Logger:      n.logger,
	}
}

func newBarrier(n *Node) *unserved.Barrier {
	return &unserved.Barrier{
		Machine: n.machine,
		Latest:  n.db.Latest,
		CatchUp: func(ctx context.Context) error { return n.catchUp(ctx, fsm.Linearizable) },
	}
}

func (n *Node) wireJudge() {
	n.judge = repair.Judge{
		Dir:      n.dir,
		Program:  n.config.Version,
		Digests:  n.machine,
		Ask:      func(ctx context.Context, index uint64) []cluster.Opinion { return n.cluster.Opinions(ctx, index) },
		Alarms:   n.raiser,
		IsBehind: func() bool { return !n.caughtUp.Load() || n.readiness().behind > maxBehind },
		Outvoted: n.damaged,
		Logger:   n.logger,
	}
	n.judge.Resume()
}

func (n *Node) wireHistory() {
	n.history = history.Keeper{
		Dir:     n.dir,
		Applied: n.machine.Applied,
		Alarms:  n.raiser,
		CatchUp: func(ctx context.Context) error { return n.catchUp(ctx, fsm.Linearizable) },
		Logger:  n.logger,
	}
	n.history.Open()
}

func (n *Node) keeper() *repair.Keeper {
	return &repair.Keeper{
		Dir:         n.dir,
		Membership:  n.cluster.Membership,
		Alarms:      n.raiser,
		Alert:       n.alert,
		HasCaughtUp: n.caughtUp.Load,
		Logger:      n.logger,
	}
}

func (n *Node) wireBackups() {
	n.backups = &backup.Maker{
		Plan:         n.config.Backups,
		Dir:          n.dir,
		DiskReserve:  n.config.DiskReserve,
		Salt:         n.config.Secrets.Salt,
		DB:           n.db,
		DataKeys:     n.given,
		IsProduction: n.config.Mode == settings.Production,
		Source:       n.snaps,
		Archive:      n.archive.Disk,
		Pace:         n.activity.backupPace(&n.config, n.db.Published),
		CatchUp:      func(ctx context.Context) error { return n.catchUp(ctx, fsm.Linearizable) },
		IsBroken:     func() bool { return n.distrust() != nil },
		Fatal:        n.fatal,
		Observe:      observeBackups(&n.jobs, n.metrics),
		Alert:        n.alert,
		Logger:       n.logger,
		Clock:        n.config.Clock,

		IsEpochRecorded: n.isEpochRecorded,
	}
}

func (n *Node) wireSite() {
	n.site = site.New(site.Config{
		Plan:       n.config.Offsite,
		Backups:    n.config.Backups,
		Rehearsal:  n.gate.Rehearsal,
		HasPeers:   n.port != nil,
		ClusterID:  n.dir.Identity.ClusterID,
		Keys:       n.given,
		Salt:       n.config.Secrets.Salt,
		ScratchDir: n.dir.File(datadir.OffsiteCheckDir),
		DB:         n.db,
		Machine:    n.machine,
		Archive:    n.archive.Disk,
		Copy:       n.snaps.Copy,
		CatchUp:    n.backups.CatchUp,
		StopFor:    n.history.StopFor,
		CheckRoom:  func() error { return n.backups.CheckRoom(n.config.DataDir) },
		Entry:      func(index uint64) (*raft.Log, error) { return n.cluster.Entry(index) },
		RaftStatus: func() cluster.Status { return n.cluster.Status() },
		AskShipped: func(ctx context.Context, index uint64) (uint64, error) { return n.cluster.AskShipped(ctx, index) },
		Alarms:     n.raiser,
		Alert:      n.alert,
		Proven:     n.metrics.backups.SetToCurrentTime, // A verified offsite base counts as a backup for CofferBackupOld.
		Logger:     n.logger,
		Clock:      n.config.Clock,
	})
}

func (n *Node) wireExclusionWatch() {
	n.exclusion = membership.ExclusionWatch{
		ClusterID: n.dir.Identity.ClusterID,
		NodeID:    n.dir.Identity.NodeID,
		Salt:      n.salt,
		Epoch:     n.epoch,
		Silent:    func() []cluster.Member { return n.members.Silent() },
		Ask: func(ctx context.Context, m cluster.Member) (cluster.MembershipReport, error) {
			return n.cluster.AskStanding(ctx, m)
		},
		Supersede: n.site.Supersede,
		Logger:    n.logger,
	}
}

func (n *Node) wireMembers() {
	n.members = &membership.Manager{
		Dir:       n.dir,
		Program:   n.config.Version,
		Rehearsal: n.gate.Rehearsal,
		Finalizes: n.config.Finalize,
		Planned:   n.config.Setup.Planned(n.dir.Identity.NodeID),
		Cluster:   n.cluster,
		Latest:    n.db.Latest,
		Reader:    n,
		Proposer:  n,
		Keys:      n.keys,
		Alarms:    n.raiser,
		Alert:     n.alert,
		Logger:    n.logger,
		Clock:     n.config.Clock,
	}
	if n.port != nil {
		n.members.Address = n.port.Addr().String()
	}
}

func (n *Node) leads() bool { return n.cluster.Status().State == "Leader" }
