package command

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/setup"
	"coffer/node/variables"
)

// This file keeps a rotation from putting a key in use that would be lost with the nodes.

// prepare makes sure that the node has loaded its new key, and that a recovery folder has that key.
func (r keysRotateCommand) prepare(ctx context.Context, k *keysCommand) error {
	all, err := k.operator().KeyVersions(ctx)
	if err != nil || len(all.Versions) == 0 {
		return err
	}
	inUse, next := all.Versions[len(all.Versions)-1].Fingerprint, all.Newest
	own, unreadable := ownKeyFile()
	if next == "" { // The node still runs an earlier release, which does not say what it has loaded.
		if unreadable != nil && (k.isOfSetup() || r.Recovery != "") {
			return unreadable
		}
		if unreadable == nil {
			next = own.Fingerprints()[0]
		}
	}
	switch {
	case next == inUse && unreadable == nil && slices.Index(own.Fingerprints(), inUse) > 0:
		return exit.Refused("%s has the new data key %s, and only the restart is missing: restart each node once it has that file, and run this command again",
			own.Path, own.Fingerprints()[0])
	case next == inUse: // The node refuses this itself.
		return nil
	case r.Recovery != "":
		return r.saveKey(ctx, k, next)
	case !k.isOfSetup() || cameFromRecovery(next):
		return nil
	}
	return exit.Refused("new backups would open only with the data key %s, so it must be in the recovery folder first: "+
		"name that folder with --recovery DIR, and this command saves the key there", next)
}

// saveKey puts a key into the folder of --recovery, unless that has it.
func (r keysRotateCommand) saveKey(ctx context.Context, k *keysCommand, fingerprint string) error {
	saved, err := recoveryKeyFile(r.Recovery)
	if err != nil {
		return err
	}
	if isOfANode(r.Recovery) && !cameFromRecovery(fingerprint) {
		return exit.Refused("%s is the configuration of a node, and would be lost with it: give --recovery the recovery folder that you keep in a safe", r.Recovery)
	}
	if slices.Contains(saved.Fingerprints(), fingerprint) {
		return nil
	}
	if err := k.save(ctx, r.Recovery); err != nil {
		return err
	}
	if !recoveryHas(r.Recovery, fingerprint) {
		return exit.Refused("the node would put the data key %s in use, which its key file no longer has: restart the node, and run this command again", fingerprint)
	}
	return nil
}

// isOfSetup reports whether the node has its configuration from coffer setup, and so has a recovery folder.
func (k *keysCommand) isOfSetup() bool {
	id, err := datadir.ReadIdentity(k.DataDir)
	return os.Getenv(variables.SetupVariable) != "" || err == nil && id.Setup != ""
}

// isOfANode reports whether a folder is a node's bundle, or the one from which this node runs.
func isOfANode(dir string) bool {
	folder, err := setup.Read(dir)
	if err == nil && !folder.IsRecovery() {
		return true
	}
	named, errNamed := os.Stat(dir)
	own, errOwn := os.Stat(os.Getenv(variables.SetupVariable))
	return errNamed == nil && errOwn == nil && os.SameFile(named, own)
}

func recoveryHas(dir, fingerprint string) bool {
	saved, err := recoveryKeyFile(dir)
	return err == nil && slices.Contains(saved.Fingerprints(), fingerprint)
}

// ownRecoveryDir returns the recovery folder from which a restored node runs, and nothing for any other node.
func ownRecoveryDir() string {
	folder, err := setupFolder()
	if err != nil || folder == nil || !folder.IsRecovery() {
		return ""
	}
	return os.Getenv(variables.SetupVariable)
}

// cameFromRecovery reports whether this node runs from a recovery folder that had a key before it came to this machine.
func cameFromRecovery(fingerprint string) bool {
	dir := ownRecoveryDir()
	if dir == "" {
		return false
	}
	_, err := os.Stat(unsavedMark(dir, fingerprint))
	return os.IsNotExist(err) && recoveryHas(dir, fingerprint)
}

// markUnsaved notes that a key is made in the recovery folder from which this node runs, so that the one in the safe lacks it.
func markUnsaved(fingerprint string) error {
	dir := ownRecoveryDir()
	if dir == "" {
		return nil
	}
	if err := os.WriteFile(unsavedMark(dir, fingerprint), nil, 0o600); err != nil {
		return fmt.Errorf("note the new key in %s: %w", dir, err)
	}
	return nil
}

func unsavedMark(dir, fingerprint string) string { return filepath.Join(dir, ".added-"+fingerprint) }
