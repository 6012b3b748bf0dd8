package setup

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"

	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/listen"
	"coffer/node/offsite"
	"coffer/node/pki"
	"coffer/store/osfile"
)

// askTimeout is how long another machine, or a name server, may take to answer.
const askTimeout = 3 * time.Second

// Founding is what the configuration says of the node that is to found the bank.
type Founding struct {
	DataDir  string
	LedgerID string           // made up if it is empty
	Listen   string           // the address of the cluster port; empty for a node without peers
	Offsite  *offsite.Address // nil without a store
}

// Founded is the outcome of Found.
type Founded struct {
	datadir.Identity
	Before bool // the directory was a node's already, and nothing has changed
	// Unnoted is why the folder could not be marked as used, as when it is mounted read-only. The bank is founded all the same.
	Unnoted error
}

// Found makes the data directory of the first node, unless it finds that the bank exists already. It may be killed and run again.
func (f *Folder) Found(ctx context.Context, o Founding) (Founded, error) {
	id, err := datadir.ReadIdentity(o.DataDir)
	if err == nil {
		return Founded{Identity: id, Before: true}, f.CheckDirectory(o.DataDir, id)
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return Founded{}, err
	}
	err = f.checkMayFound(ctx, o)
	if err != nil {
		return Founded{}, err
	}
	d, err := datadir.EmptyDataDir(o.DataDir, f.Node)
	if err != nil {
		return Founded{}, err
	}
	done, err := f.fill(d, o)
	if errors.Is(err, errFounded) {
		return Founded{}, errors.Join(err, d.Clear(), d.ForgetAttempt(), d.Leave())
	}
	return done, errors.Join(err, d.Close())
}

func (f *Folder) checkMayFound(ctx context.Context, o Founding) error {
	switch {
	case f.IsRecovery():
		return exit.Refused("the recovery folder cannot initialize a new cluster. To restore the existing installation with it, run coffer backup restore URL --take-over --config %s", f.path(EnvironmentFile))
	case f.IsAdded:
		return exit.Refused("%s is the configuration bundle of an added node, which does not need coffer init. To join the existing cluster, run coffer serve", f.dir)
	case !f.isFounder():
		return exit.Refused("%s is the configuration bundle of node %s, and only node %s runs coffer init. To let this node join the cluster, run coffer serve", f.dir, f.Node, f.Nodes[0].ID)
	case hasData(o.DataDir):
		return exit.Refused("%s is not empty: it holds a node's data, or an unfinished restore. Give an empty directory with --data-dir", o.DataDir)
	}
	err := f.checkMachine(ctx, o.Listen)
	if err == nil {
		err = f.checkNobodyRuns(ctx)
	}
	if err == nil {
		err = checkPortFree(ctx, o.Listen)
	}
	if err != nil || o.Offsite == nil {
		return err
	}
	return checkStoreUnused(ctx, *o.Offsite)
}

// checkPortFree refuses to found a node whose cluster port is taken, as it is by a running node of another setup.
func checkPortFree(ctx context.Context, address string) error {
	if address == "" {
		return nil
	}
	err := listen.Try(ctx, address)
	if err != nil {
		return exit.Refused("the cluster was not initialized, because the node could not listen on its cluster port: %v. "+
			"Check what uses that address: if it is a Coffer node, this machine already has an installation", err)
	}
	return nil
}

// hasData reports whether a directory without an identity holds something that neither founding nor joining has written.
func hasData(dataDir string) bool {
	d := datadir.DataDir{Path: dataDir}
	return d.Has(datadir.StateFile) || d.Has(datadir.LogFile) || d.Has(datadir.ReplayFile) || d.Has(datadir.StandbyFile)
}

// checkNobodyRuns asks all machines whether they are members of this setup's cluster. One that does not answer counts as none.
func (f *Folder) checkNobodyRuns(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	runs := make([]bool, len(f.Nodes))
	var asking sync.WaitGroup
	for i, n := range f.Nodes {
		asking.Go(func() {
			_, err := pki.TokenFor(ctx, n.Address, f.Authority, nil)
			runs[i] = err == nil
		})
	}
	asking.Wait()
	for i, n := range f.Nodes {
		if runs[i] {
			return exit.Refused("the cluster is already initialized: its node %s is running at %s. %s", n.ID, n.Address, adviceOnLoss)
		}
	}
	return nil
}

// fill writes the identity last, because only with that does a node start.
func (f *Folder) fill(d *datadir.DataDir, o Founding) (done Founded, err error) {
	clusterID, err := d.Attempt([]byte(datadir.RandomHex(16)))
	if err != nil {
		return done, err
	}
	d.Identity.ClusterID = string(clusterID)
	d.Identity.LedgerID = cmp.Or(o.LedgerID, "coffer.local/"+d.Identity.ClusterID)
	d.Identity.Setup = f.ID
	if f.Authority != "" {
		err = f.makeAuthority(d)
	}
	if err != nil {
		return done, err
	}
	done.Identity = d.Identity
	done.Unnoted = f.noteFounding(d)
	if errors.Is(done.Unnoted, errFounded) {
		return done, done.Unnoted
	}
	return done, d.Finish()
}

func (f *Folder) makeAuthority(d *datadir.DataDir) error {
	key, err := f.secret(clusterKeyFile)
	if err != nil {
		return err
	}
	files, err := pki.NewAuthorityWithKey(d.Identity, append(key, '\n'), time.Now())
	if err != nil {
		return err
	}
	return pki.SaveCredentials(d, files)
}

// founding is the note that a folder has founded its bank.
type founding struct {
	Setup     string    `json:"setup"`
	ClusterID string    `json:"clusterId"`
	Machine   string    `json:"machine"`
	DataDir   string    `json:"dataDir"`
	Time      time.Time `json:"time"`
}

func (n founding) String() string {
	return fmt.Sprintf("in %s on %s at %s", n.DataDir, n.Machine, n.Time.UTC().Format(time.RFC3339))
}

var errFounded = errors.New("the configuration bundle has already initialized a cluster")

// readFounding returns the note of the folder, and whether it has one. One that an earlier setup has left in the same place does not count.
func (f *Folder) readFounding() (note founding, exists bool) {
	text, err := os.ReadFile(f.path(foundedFile))
	_ = json.Unmarshal(text, &note) // A note that cannot be read still counts.
	return note, !errors.Is(err, fs.ErrNotExist) && !f.isForeign(note)
}

func (f *Folder) isForeign(note founding) bool {
	return note.Setup != "" && note.Setup != f.ID
}

// noteFounding marks the folder as used by a directory, or refuses with errFounded if another one has used it.
func (f *Folder) noteFounding(d *datadir.DataDir) error {
	own := founding{Setup: f.ID, ClusterID: d.Identity.ClusterID, Time: time.Now()}
	own.Machine, _ = os.Hostname()        // The note is only for people.
	own.DataDir, _ = filepath.Abs(d.Path) // Likewise.
	earlier, _ := f.readFounding()
	if f.isForeign(earlier) {
		_ = os.Remove(f.path(foundedFile)) // If it stays, createNote fails and says why.
	}
	failure := f.createNote(own)
	held, exists := f.readFounding()
	if !exists {
		return failure
	}
	if held.ClusterID == own.ClusterID {
		return nil
	}
	reason := fmt.Sprintf("the cluster is already initialized: this configuration bundle was used for that %v. %s. "+
		"To start over, and only if that node was never started, delete its data directory and %s",
		held, adviceOnLoss, f.path(foundedFile))
	return &exit.RefusedError{Reason: reason, Cause: errFounded}
}

// createNote links a whole file to its name, so that of two commands at once only one gets it.
func (f *Folder) createNote(note founding) error {
	text, err := json.Marshal(note)
	if err != nil {
		return err
	}
	aside := f.path("." + foundedFile + "-" + note.ClusterID)
	err = file{content: append(text, '\n'), isPublic: true}.write(aside)
	if err != nil {
		return err
	}
	return errors.Join(os.Link(aside, f.path(foundedFile)), os.Remove(aside), osfile.SyncDir(f.dir))
}
