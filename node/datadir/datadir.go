package datadir

import (
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"coffer/node/exit"
	"coffer/store/osfile"
)

// Identity is what node.json says: who this data directory belongs to.
type Identity struct {
	NodeID    string `json:"nodeId"`
	ClusterID string `json:"clusterId"`
	LedgerID  string `json:"ledgerId"`
	// Joined tells that the node did not found its cluster: it waits to be added.
	Joined bool `json:"joined,omitempty"`
	// Boots counts the starts. A count below what peers have seen says that the
	// directory is an old copy.
	Boots uint64 `json:"boots"`
	// Started is set once the node has opened its files: from then on they must
	// be there.
	Started bool `json:"started"`
	// Epoch says why the directory was made anew, for the record that its first
	// leader makes; nil if it was not.
	Epoch *EpochNote `json:"epoch,omitempty"`
	// Setup is the id of the run of coffer setup whose folder has made the directory, if one has.
	Setup string `json:"setup,omitempty"`
}

// EpochNote is what began an epoch: a restore or a recovery.
type EpochNote struct {
	Number uint32 `json:"number"`
	Reason string `json:"reason"`
	// Complete says that it was a planned move through an offsite store, which has forgotten nothing.
	Complete bool `json:"complete,omitempty"`
	// BeginsOrigin lets the node run coffer audit begin-origin itself, if that needs nobody's judgement.
	BeginsOrigin bool `json:"beginsOrigin,omitempty"`
	// Salvaged says that it began with a copy that is marked as damaged.
	Salvaged bool `json:"salvaged,omitempty"`
}

// IsSalvaged reports whether the state comes from a copy that is marked as damaged.
func (i Identity) IsSalvaged() bool { return i.Epoch != nil && i.Epoch.Salvaged }

// Stamp binds state.db to its directory and to every id in node.json. That of a rehearsal is one that
// older releases do not compute, so they refuse the directory: they would call out.
func (i Identity) Stamp() []byte {
	stamp := i.ClusterID + "/" + i.NodeID + "/" + i.LedgerID
	if IsRehearsal(i.ClusterID) {
		stamp += " rehearsal"
	}
	return []byte(stamp)
}

// DataDir is an opened and locked data directory.
type DataDir struct {
	Path     string
	added    additions
	secrets  []string // the names of those that the command which fills it may write
	Lock     *os.File
	Identity Identity
}

// The names of the files and folders in a data directory.
const (
	IdentityFile = "node.json"
	LockFile     = "lock"
	StateFile    = "state.db"
	LogFile      = "raft.db"
	SecretsDir   = "secrets"
	SnapshotDir  = "snap"
	Unfinished   = osfile.Unfinished // ends the name of a file while it is written
	// MakingFile is there while a directory is made, until it has a node.json: until
	// then all in it is nobody's. It holds the id that the node is to have.
	MakingFile = "making"
	// VolumeDir is on every new file system, and nobody's concern.
	VolumeDir = "lost+found"
)

// OpenDataDir locks the directory and reads or makes its identity.
func OpenDataDir(path, ledgerID string) (*DataDir, error) {
	if err := CheckRelease(path); err != nil {
		return nil, err
	}
	d, err := lockOrMake(path)
	if err != nil {
		return nil, err
	}
	err = d.checkNoStandby()
	if err == nil {
		err = d.checkMade()
	}
	if err == nil {
		err = d.identify(ledgerID)
	}
	if err == nil {
		err = d.removeUnfinished()
	}
	if err != nil {
		return nil, errors.Join(err, d.Leave())
	}
	return d, nil
}

// EmptyDataDir locks a directory that is no node's yet, and notes that it is being
// made for that id, or for one of its own. What an attempt before this one has
// left is removed; without a given name it had the same id. A directory that holds
// anything else is refused, and stays as it was.
func EmptyDataDir(path, nodeID string) (*DataDir, error) {
	return emptyDataDir(path, nodeID, SecretFiles)
}

// EmptyForRestore is EmptyDataDir for a restore. That writes no signing keys, so any that it finds are the operator's.
func EmptyForRestore(path string) (*DataDir, error) {
	return emptyDataDir(path, "", restoredSecrets)
}

func emptyDataDir(path, nodeID string, secrets []string) (*DataDir, error) {
	d, err := lockOrMake(path)
	if err != nil {
		return nil, err
	}
	d.secrets = secrets
	if err := d.startMaking(nodeID); err != nil {
		return nil, errors.Join(err, d.Leave())
	}
	return d, nil
}

func (d *DataDir) startMaking(nodeID string) error {
	before, err := d.isHalfMade()
	if err != nil {
		return err
	}
	if nodeID == "" {
		nodeID = before
	}
	if before != "" {
		if err := d.checkOnlyAttempt(); err != nil {
			return err
		}
		d.added.lock, d.added.snapshots = true, true // by the attempt before
		if err := d.Clear(); err != nil {
			return err
		}
	}
	if err := d.checkEmpty(); err != nil {
		return err
	}
	if nodeID == "" {
		nodeID = "node-" + RandomHex(4)
	}
	d.Identity.NodeID = nodeID
	return osfile.WriteDurably(d.File(MakingFile), []byte(nodeID+"\n"))
}

// isHalfMade returns for whom a directory was begun, empty if it was not, or is
// complete.
func (d *DataDir) isHalfMade() (nodeID string, err error) {
	text, err := os.ReadFile(d.File(MakingFile))
	if errors.Is(err, os.ErrNotExist) {
		return "", nil
	}
	if err != nil {
		return "", fmt.Errorf("read %s: %w", MakingFile, err)
	}
	if d.Has(IdentityFile) {
		return "", nil
	}
	return nodeIDIn(text), nil
}

// Finish makes the directory a node's: its identity is the last thing it gets.
func (d *DataDir) Finish() error {
	if err := d.Save(); err != nil {
		return err
	}
	return errors.Join(d.removeStandby(), d.removeMaking(), d.ForgetAttempt())
}

func (d *DataDir) removeMaking() error {
	if err := os.Remove(d.File(MakingFile)); err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("remove %s: %w", MakingFile, err)
	}
	return osfile.SyncDir(d.Path)
}

// MakeDir makes a directory whose name is as durable as what will be in it.
func MakeDir(path string) error {
	if _, err := os.Stat(path); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	if err := os.MkdirAll(path, 0o700); err != nil {
		return err
	}
	return osfile.SyncDir(filepath.Dir(filepath.Clean(path)))
}

// LockDir keeps every other process out of the directory until the lock is
// closed, or this process ends.
func LockDir(path string, flags int) (*os.File, error) {
	lock, err := os.OpenFile(filepath.Join(path, LockFile), flags, 0o600)
	if err != nil {
		return nil, fmt.Errorf("lock data directory: %w", err)
	}
	err = osfile.Lock(lock)
	if err == nil && !isThere(lock) {
		err = osfile.ErrLocked // by who has removed the file meanwhile
	}
	switch {
	case err == nil:
		return lock, nil
	case errors.Is(err, osfile.ErrLocked):
		err = exit.Refused("data directory %s is in use by another process; stop the node or command that uses it first", path)
	default:
		err = fmt.Errorf("lock data directory: %w", err)
	}
	return nil, errors.Join(err, lock.Close())
}

// isThere tells that an open file still is the one of its name.
func isThere(file *os.File) bool {
	own, err := file.Stat()
	named, err2 := os.Stat(file.Name())
	return err == nil && err2 == nil && os.SameFile(own, named)
}

// checkMade refuses a directory that was begun by a join or a restore and is not
// complete.
func (d *DataDir) checkMade() error {
	begun, err := d.isHalfMade()
	switch {
	case err != nil:
		return err
	case begun != "" && d.Has(ReplayFile):
		return exit.Refused("data directory %s was never completed for node %s, because a restore was interrupted. "+
			"Run the restore from the offsite store again to resume it, or empty the directory", d.Path, begun)
	case begun != "":
		return exit.Refused("data directory %s was never completed for node %s, because a join or restore was interrupted. "+
			"Run that command again, which removes the leftover files, or empty the directory", d.Path, begun)
	case d.Has(MakingFile) && d.Has(IdentityFile):
		return d.removeMaking()
	case d.Has(MakingFile):
		return d.notEmpty(MakingFile)
	}
	return nil
}

// Close gives the lock back.
func (d *DataDir) Close() error { return osfile.Release(d.Lock) }

// File returns the path of a file in the directory.
func (d *DataDir) File(name string) string { return filepath.Join(d.Path, name) }

// Has reports whether the directory holds a file of that name.
func (d *DataDir) Has(name string) bool {
	_, err := os.Stat(d.File(name))
	return err == nil
}

// identify reads node.json, or makes one in a directory without files.
func (d *DataDir) identify(ledgerID string) error {
	stored, err := ReadIdentity(d.Path)
	switch {
	case err == nil:
		d.Identity = stored
		return d.CheckIdentity(ledgerID)
	case !errors.Is(err, os.ErrNotExist):
		return err
	case d.Has(StateFile) || d.Has(LogFile):
		return exit.Refused("data directory %s holds data but no %s, the file that identifies the node; put that file back, or check --data-dir", d.Path, IdentityFile)
	}
	if err := d.checkScratch(); err != nil {
		return err
	}
	d.Identity = Identity{NodeID: "node-" + RandomHex(4), ClusterID: RandomHex(16), LedgerID: ledgerID}
	if ledgerID == "" {
		d.Identity.LedgerID = "coffer.local/" + d.Identity.ClusterID
	}
	return d.Save()
}

// CheckIdentity refuses another ledger's id, and a directory that has lost its log.
func (d *DataDir) CheckIdentity(ledgerID string) error {
	if ledgerID != "" && ledgerID != d.Identity.LedgerID {
		return exit.Refused("this installation is named %s and cannot be renamed, but --ledger-id says %s; correct or remove --ledger-id", d.Identity.LedgerID, ledgerID)
	}
	if d.Identity.Started && !d.Has(LogFile) {
		return exit.Refused("%s has vanished from %s. Without its log, this node may have lost writes that it had acknowledged, so it must not start under the same id. "+
			"If the cluster has other nodes, move the directory aside and run this on a voting node: coffer cluster add NEW=HOST:PORT --replaces %s --recovery DIR. "+
			"If this is the only node, copy its state with coffer backup salvage, and restore that copy", LogFile, d.Path, d.Identity.NodeID)
	}
	return nil
}

// CheckHasState refuses a directory that has lost its state. Its promises are in the log, so a start repairs it.
func (d *DataDir) CheckHasState() error {
	if d.Identity.Started && !d.Has(StateFile) {
		return exit.Refused("%s has vanished from %s; start the node to rebuild the file", StateFile, d.Path)
	}
	return nil
}

// MarkStarted notes that both files exist from now on, and the number of the
// start.
func (d *DataDir) MarkStarted(boot uint64) error {
	d.Identity.Started, d.Identity.Boots = true, boot
	return d.Save()
}

// Save writes the identity durably.
func (d *DataDir) Save() error { return d.WriteJSON(IdentityFile, d.Identity) }

// ReadIdentity reads the identity of a directory without locking it.
func ReadIdentity(dir string) (Identity, error) {
	var i Identity
	text, err := os.ReadFile(filepath.Join(dir, IdentityFile))
	if err != nil {
		return i, fmt.Errorf("read %s: %w", IdentityFile, err)
	}
	if err := json.Unmarshal(text, &i); err != nil {
		return i, exit.Refused("%s is damaged: %v", IdentityFile, err)
	}
	if i.NodeID == "" || i.ClusterID == "" || i.LedgerID == "" {
		return i, exit.Refused("%s is damaged: the node id, cluster id or ledger id is missing", IdentityFile)
	}
	return i, nil
}

// RandomHex returns that many random bytes in hexadecimal.
func RandomHex(bytes int) string {
	random := make([]byte, bytes)
	// crypto/rand never fails: the runtime stops the program instead.
	_, _ = rand.Read(random)
	return hex.EncodeToString(random)
}

// AdminSocket is the name of the socket through which operators reach a running node.
const AdminSocket = "admin.sock"
