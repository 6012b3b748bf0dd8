package offline

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/raft"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/ledgerchain"
	"coffer/node/datadir"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/upgrade"
	"coffer/snapshot"
	"coffer/store"
	"coffer/store/osfile"
	"coffer/store/visible"
)

// UpgradeFlags are those of `coffer upgrade`.
type UpgradeFlags struct {
	DataDir  string
	SaltFile string
	Lookup   func(string) (string, bool) // the environment, with the secrets of the node
	Out      io.Writer                   // the result, and what to do next
	Progress io.Writer                   // may be nil

	Free  func(string) (int64, error) // bytes on the disk; asks the system when nil
	Reach func(step string)           // for tests; may be nil
}

// Upgrade converts the directory of a stopped node of release 8e3049b to state-machine
// version 2. A node that had peers becomes the sole voter of a new epoch. It changes
// nothing in a directory of a later release. After a crash it is run again.
func Upgrade(ctx context.Context, f UpgradeFlags) error {
	id, err := datadir.ReadIdentity(f.DataDir)
	if errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("%s is not the data directory of a node: %w", f.DataDir, err)
	}
	if err != nil {
		return err
	}
	unlock, err := lockToUpgrade(f.DataDir)
	if err != nil {
		return err
	}
	defer unlock()
	u := &Upgrading{UpgradeFlags: f, Dir: &datadir.DataDir{Path: f.DataDir, Identity: id}, progress: display.NewProgressLines(f.Progress)}
	if u.Dir.IsHalfSwapped() {
		return u.swap()
	}
	if !id.Started && !u.Dir.Has(datadir.StateFile) {
		return u.tell("%s holds no data yet: there is nothing to upgrade.", f.DataDir)
	}
	if err := missing(f.DataDir, id); err != nil {
		return err
	}
	old, err := u.Dir.InspectLegacy()
	if err != nil {
		return u.leaveAlone(err)
	}
	// Windows replaces no file that is open.
	if err := errors.Join(u.build(ctx, old), old.Close()); err != nil {
		return errors.Join(upgradeError(err), os.RemoveAll(u.Dir.File(datadir.BuildingDir)))
	}
	return u.swap()
}

// lockToUpgrade keeps other processes out. A copy of a directory may lack the lock file,
// which is made only if there is something to upgrade.
func lockToUpgrade(dir string) (unlock func(), err error) {
	if datadir.CheckRelease(dir) == nil {
		return datadir.LockToRead(dir)
	}
	lock, err := datadir.LockDir(dir, os.O_CREATE|os.O_RDWR)
	if err != nil {
		return nil, err
	}
	return func() { _ = osfile.Release(lock) }, nil // nothing was written to it
}

// upgradeError gives an error the class that decides the exit code. Whatever is wrong with
// the old files is a refusal.
func upgradeError(err error) error {
	var system *fs.PathError
	switch {
	case errors.Is(err, snapshot.ErrNoSpace):
		return fmt.Errorf("%w: %w", exit.ErrDiskFull, err)
	case exit.CodeOf(err) != exit.ExitFailed, errors.As(err, &system), errors.Is(err, context.Canceled):
		return err
	}
	return exit.Refused("%v", err)
}

// Upgrading is an upgrade under way.
type Upgrading struct {
	UpgradeFlags
	Dir      *datadir.DataDir
	progress *display.ProgressLines
}

func (u *Upgrading) reached(step string) {
	if u.Reach != nil {
		u.Reach(step)
	}
}

func (u *Upgrading) tell(format string, values ...any) error {
	_, err := visible.Fprintf(u.Out, format+"\n", values...)
	return err
}

// leaveAlone ends the upgrade of a state that did not open as one of 8e3049b, for the
// reason given: it is of a later release, or it cannot be read at all.
func (u *Upgrading) leaveAlone(notLegacy error) error {
	db, err := u.Inspect()
	if err == nil {
		// A crash behind the last step of an upgrade leaves this folder, empty.
		_ = os.Remove(u.Dir.File(datadir.BuiltDir))
		const next = "Start every node with this program, and then run coffer cluster finalize-upgrade."
		return errors.Join(db.Close(), u.tell("%s was written by release b52b99c or later: there is nothing to upgrade offline. %s", u.DataDir, next))
	}
	var system *fs.PathError
	switch _, tooNew := errors.AsType[*store.TooNewError](err); {
	case tooNew:
		return u.tell("There is nothing to upgrade: %v.", err)
	case errors.As(err, &system), errors.Is(err, store.ErrInUse):
		return upgradeError(err)
	case err.Error() == notLegacy.Error():
		return exit.Refused("%s is damaged or belongs to another node: %v", datadir.StateFile, err)
	}
	return exit.Refused("%s is damaged or belongs to another node. Read in the format of release %s: %v. Read in a later format: %v", datadir.StateFile, snapshot.LegacyRelease, notLegacy, err)
}

// Inspect opens state.db for reading, as one of this program.
func (u *Upgrading) Inspect() (*store.DB, error) {
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return nil, err
	}
	return store.Inspect(store.Options{Path: u.Dir.File(datadir.StateFile), Schema: schema, Stamp: u.Dir.Identity.Stamp()})
}

// build makes a verified directory in buildingDir, and renames it to builtDir.
func (u *Upgrading) build(ctx context.Context, old *store.DB) error {
	u.progress.Show("read the files of release "+snapshot.LegacyRelease, 0, 0)
	next := &datadir.DataDir{Path: u.Dir.File(datadir.BuildingDir), Identity: u.Dir.Identity}
	applied, term, err := u.plan(ctx, old, &next.Identity)
	if err != nil {
		return err
	}
	salt, err := StoredSalt(u.DataDir, u.SaltFile, u.Lookup)
	if err != nil {
		return err
	}
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return err
	}
	if err := errors.Join(os.RemoveAll(u.Dir.File(datadir.BuiltDir)), os.RemoveAll(next.Path), datadir.MakeDir(next.Path)); err != nil {
		return err
	}
	u.reached("begun")
	c := &conversion{dir: u.Dir, lookup: u.Lookup, progress: u.progress, free: u.Free}
	if err := c.convert(ctx, old, store.Options{Path: next.File(datadir.StateFile), Schema: schema, Stamp: next.Identity.Stamp()}, applied); err != nil {
		return err
	}
	u.reached("converted")
	files := ClusterFiles(next.Path, next.Identity, applied)
	files.State.Term = term
	if err := errors.Join(cluster.Create(files), next.Save()); err != nil {
		return err
	}
	u.reached("completed")
	if err := u.verify(ctx, next.Path, salt); err != nil {
		return err
	}
	u.reached("verified")
	return u.move(datadir.BuildingDir, datadir.BuiltDir)
}

// plan refuses a log with commands that the state lacks: only 8e3049b can apply them. It
// returns what the new state records and the term that the node is in, and changes id to
// what the node will be.
func (u *Upgrading) plan(ctx context.Context, old *store.DB, id *datadir.Identity) (applied store.Applied, term uint64, err error) {
	if applied, err = old.DurableApplied(); err != nil {
		return applied, 0, err
	}
	log, err := cluster.OpenRecovery(ClusterFiles(u.DataDir, *id, applied), snapshot.NewExchange(snapshot.Config{DB: old}))
	if err != nil {
		return applied, 0, err
	}
	held := log.Summary()
	tail, err := log.Replay(ctx, skipping{}, nil)
	if err := errors.Join(err, log.Close()); err != nil {
		return applied, 0, err
	}
	if tail > 0 {
		return applied, 0, exit.Refused("%d entries in the log of %s are not in its state yet, and only the release that wrote them can apply them: "+
			"start the node once with release %s (in a cluster, together with the other nodes), stop it, then run coffer upgrade again", tail, u.DataDir, snapshot.LegacyRelease)
	}
	members, err := NewestMembers(applied, held)
	if err != nil {
		return applied, 0, err
	}
	own := slices.IndexFunc(members.Members, func(m cluster.Member) bool { return m.ID == id.NodeID })
	if own < 0 {
		return applied, 0, exit.Refused("node %s is no longer a member of its cluster: upgrade a node that is a member, and then let this node join again", id.NodeID)
	}
	applied.Version, applied.Installed, applied.Clock, applied.Elapsed = upgrade.Version, true, applied.Time, applied.Time
	applied.Membership, applied.MembershipIndex = cluster.SoleVoter(id.NodeID, members.Members[own].Address), applied.Index
	id.Started, id.Joined = true, false
	if len(members.Members) > 1 {
		applied.Epoch = max(snapshot.FirstEpoch, applied.Epoch) + 1
		id.Epoch = &datadir.EpochNote{Number: applied.Epoch, Reason: fmt.Sprintf("%s at entry %d, without its peers", upgradedFrom, applied.Index)}
	}
	return applied, max(held.CurrentTerm, applied.Term), nil
}

// upgradedFrom begins the reason of an epoch that an upgrade has begun.
const upgradedFrom = "upgraded from release " + snapshot.LegacyRelease

// skipping is a state machine that applies nothing.
type skipping struct{ raft.FSM }

// Apply ignores an entry.
func (skipping) Apply(*raft.Log) any { return nil }

// verify does all that `coffer verify` does.
func (u *Upgrading) verify(ctx context.Context, dir string, salt keystore.Secret) error {
	report, err := Verify(ctx, Verification{DataDir: dir, Salt: salt, Progress: func(check string, done, total uint64) {
		u.progress.Show("verify "+check, done, total)
	}})
	if err != nil {
		return err
	}
	for _, c := range report.Checks {
		if !c.OK {
			return exit.Refused("the converted state failed verification, so the old files stay as they are: %s: %s", c.Name, strings.Join(c.Problems, "; "))
		}
		if c.Note != "" {
			u.progress.Say("%s: %s", c.Name, c.Note)
		}
	}
	return nil
}

// swap puts the files of builtDir in the place of the old ones. Each step may have been
// done before.
func (u *Upgrading) swap() error {
	u.progress.Show("replace the old files", 0, 0)
	for _, name := range []string{datadir.LogFile, datadir.LogEndFile} {
		if err := os.Remove(u.Dir.File(name)); err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
		if err := osfile.SyncDir(u.DataDir); err != nil {
			return err
		}
		u.reached("removed " + name)
	}
	for _, name := range []string{datadir.StateFile, datadir.IdentityFile, datadir.LogFile} {
		if built := filepath.Join(datadir.BuiltDir, name); u.Dir.Has(built) {
			if err := u.move(built, name); err != nil {
				return err
			}
		}
	}
	if err := os.RemoveAll(u.Dir.File(datadir.BuiltDir)); err != nil {
		return err
	}
	return u.report()
}

// move renames within the directory, durably.
func (u *Upgrading) move(from, to string) error {
	if err := os.Rename(u.Dir.File(from), u.Dir.File(to)); err != nil {
		return err
	}
	if err := osfile.SyncDir(u.DataDir); err != nil {
		return err
	}
	u.reached("moved " + to)
	return nil
}

// report says what the directory holds now, and what the operator does next.
func (u *Upgrading) report() error {
	id, err := datadir.ReadIdentity(u.DataDir)
	if err != nil {
		return err
	}
	db, err := u.Inspect()
	if err != nil {
		return err
	}
	v := db.Latest()
	index := v.Index()
	chain, err := ledgerchain.StateOf(v)
	v.Close()
	if err := errors.Join(err, db.Close()); err != nil {
		return err
	}
	text := visible.Sprintf("%s is %s at log index %d: %d entries in the hash chain, latest hash %s.\n"+
		"Its state has version %d. ", u.DataDir, upgradedFrom, index, chain.Head.Size, chain.Head.Chain, upgrade.Version)
	if id.Epoch == nil || !strings.HasPrefix(id.Epoch.Reason, upgradedFrom) {
		text += "Start the node with this program, and then run coffer cluster finalize-upgrade. The node serves nothing until then."
	} else {
		text += "Start the node with this program. It finalizes the upgrade by itself, as after a restore, and its log lists what needs attention."
		text += visible.Sprintf("\nNode %s is now the only voting node of its cluster, which was restarted without the other nodes (as epoch %d). Never start or upgrade the data directories of the other nodes: "+
			"let those nodes join again, each in an empty directory and under a new id.", id.NodeID, id.Epoch.Number)
	}
	_, err = visible.WriteLines(u.Out, text+"\n")
	return err
}
