package command

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"coffer/http/admin"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/store/visible"
)

// This file holds the commands of coffer keys that change a file of data keys.

// dataKeyVariables are the names of the data keys, in the order in which a node reads them.
var dataKeyVariables = []string{"COFFER_DATA_KEY", "QPAYNET_ENCRYPTION_KEY"}

// ownKeyFile reads the file from which this configuration has its data keys.
func ownKeyFile() (*keystore.KeyFile, error) {
	for _, name := range dataKeyVariables {
		if os.Getenv(name) != "" {
			return nil, exit.Usage{Err: fmt.Errorf("%s holds the data keys itself, and this command can only work on a file: "+
				"move the keys into a file that COFFER_DATA_KEY_FILE names, or edit the variable by hand", name)}
		}
		if path := os.Getenv(name + "_FILE"); path != "" {
			return readKeyFile(path)
		}
	}
	return nil, exit.Usage{Err: errors.New("COFFER_DATA_KEY_FILE is not set: give the node's configuration with --config FILE")}
}

// isGoneFromOwnFile reports whether this configuration's key file has the key in use, and lacks a retired one.
func isGoneFromOwnFile(retired, inUse string) bool {
	own, err := ownKeyFile()
	return err == nil && slices.Contains(own.Fingerprints(), inUse) && !slices.Contains(own.Fingerprints(), retired)
}

// recoveryKeyFile reads the data keys of a recovery folder.
func recoveryKeyFile(folder string) (*keystore.KeyFile, error) {
	if info, err := os.Stat(folder); err != nil || !info.IsDir() {
		return nil, exit.Usage{Err: fmt.Errorf("%q is not a folder: name the recovery folder, which has the data keys in its file named data", folder)}
	}
	return readKeyFile(filepath.Join(folder, "data"))
}

func readKeyFile(path string) (*keystore.KeyFile, error) {
	file, err := keystore.ReadKeyFile(os.LookupEnv, path)
	if errors.Is(err, fs.ErrPermission) {
		err = fmt.Errorf("%w: run this command as root", err)
	}
	if err != nil {
		return nil, exit.Usage{Err: err}
	}
	return file, nil
}

// versionsFor returns the versions of the cluster's data key, and the position of the one in use in a node's file. It refuses a file that lacks it.
func (k *keysCommand) versionsFor(ctx context.Context, file *keystore.KeyFile) (versions []admin.KeyVersion, position int, err error) {
	all, err := k.operator().KeyVersions(ctx)
	if err != nil {
		return nil, 0, err
	}
	if len(all.Versions) == 0 {
		return nil, 0, exit.Refused("the cluster has not begun to use its data key yet: try again when coffer status says that the node is ready")
	}
	inUse := all.Versions[len(all.Versions)-1].Fingerprint
	position = slices.Index(file.Fingerprints(), inUse)
	if position < 0 {
		return nil, 0, exit.Refused("%s lacks the data key %s, which the cluster uses: copy the key file of a node to it, or for a recovery folder run coffer keys save RECOVERY",
			file.Path, inUse)
	}
	return all.Versions, position, nil
}

type keysAddCommand struct{}

func (keysAddCommand) Help() string {
	return `Run it as root on one running node. It changes the file that COFFER_DATA_KEY_FILE names, and keeps the earlier keys there. If a key service
wraps those, it wraps the new one too. While the file has a key that waits for its rotation, the command adds no other.`
}

func (keysAddCommand) Run(ctx context.Context, k *keysCommand) error {
	file, err := ownKeyFile()
	if err != nil {
		return err
	}
	_, position, err := k.versionsFor(ctx, file)
	if err != nil {
		return err
	}
	if position == 0 {
		fingerprint, err := file.Add()
		if err != nil {
			return err
		}
		if err := markUnsaved(fingerprint); err != nil {
			return err
		}
		if err := file.Write(ctx); err != nil {
			return err
		}
	}
	visible.Printf("%s has the new data key %s, which is not in use yet.\n", file.Path, file.Fingerprints()[0])
	rotation := "Save the file with your other secrets, and put the key in use:\n  coffer keys rotate"
	if k.isOfSetup() {
		rotation = "Save the key in the recovery folder, and put it in use:\n  coffer keys rotate --recovery RECOVERY"
	}
	printSteps(os.Stderr, []string{
		"Copy " + file.Path + " to every other node and standby, and restart all nodes in turn.",
		rotation,
	})
	return nil
}

type keysSaveCommand struct {
	Recovery string `arg:"" help:"The recovery folder of coffer setup, or a copy of it."`
}

func (s *keysSaveCommand) Run(ctx context.Context, k *keysCommand) error {
	return k.save(ctx, s.Recovery)
}

// save puts the keys of this node's file into a recovery folder.
func (k *keysCommand) save(ctx context.Context, folder string) error {
	own, err := ownKeyFile()
	if err != nil {
		return err
	}
	versions, _, err := k.versionsFor(ctx, own)
	if err != nil {
		return err
	}
	saved, err := recoveryKeyFile(folder)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(versions, func(v admin.KeyVersion) bool { return slices.Contains(saved.Fingerprints(), v.Fingerprint) }) {
		return exit.Refused("%s has no data key that this cluster has ever used, so it belongs to another installation: name this cluster's recovery folder", saved.Path)
	}
	saved.Merge(own)
	if err := saved.Write(ctx); err != nil {
		return err
	}
	visible.Printf("%s has the data keys %s.\n", saved.Path, strings.Join(saved.Fingerprints(), ", "))
	return nil
}

type keysDestroyCommand struct {
	Fingerprint string  `arg:"" help:"The retired key, as coffer keys list shows it."`
	Recovery    *string `name:"recovery" placeholder:"DIR" help:"Remove the key from this recovery folder, and not from the node's key file."`
	DryRun      bool    `name:"dry-run" help:"Say whether the key can go and what would be lost, and change nothing."`
}

func (keysDestroyCommand) Help() string {
	return `Run it as root on a running node of the live cluster. It refuses while personal data, a copy of a bank connection, a node's newest backup or
the offsite store needs the key, and while a node does not respond. A node forgets the key when it is restarted.

Older backups need the key for ever. Once it is gone from every node and every copy of the recovery folder, nobody can restore them.
If you have neither a backup directory nor an offsite store, first make a backup with coffer backup create.`
}

func (d *keysDestroyCommand) keyFile() (*keystore.KeyFile, error) {
	if d.Recovery != nil {
		return recoveryKeyFile(*d.Recovery)
	}
	return ownKeyFile()
}

func (d *keysDestroyCommand) Run(ctx context.Context, k *keysCommand) error {
	file, err := d.keyFile()
	if err != nil {
		return err
	}
	versions, inUse, err := k.versionsFor(ctx, file)
	if err != nil {
		return err
	}
	position := slices.Index(file.Fingerprints(), d.Fingerprint)
	wasUsed := slices.ContainsFunc(versions, func(v admin.KeyVersion) bool { return v.Fingerprint == d.Fingerprint })
	switch {
	case position < 0 && wasUsed:
		visible.Printf("%s does not have the key %s, so nothing has changed.\n", file.Path, d.Fingerprint)
		return nil
	case position < 0: // The argument is not repeated, because it may be a key and not its fingerprint.
		return exit.Usage{Err: fmt.Errorf("%s has no key with this fingerprint: it has %s", file.Path, strings.Join(file.Fingerprints(), ", "))}
	case position == inUse:
		return exit.Refused("the key %s is in use, and only a retired key can be destroyed: see coffer keys list", d.Fingerprint)
	case position < inUse:
		return exit.Refused("the key %s is newer than the one in use, and only a retired key can be destroyed: run coffer keys rotate", d.Fingerprint)
	}
	if err := k.checkUnneeded(ctx, d.Fingerprint, file.Fingerprints()[inUse]); err != nil {
		return err
	}
	visible.Printf("Nothing current needs the key %s. %s\n", d.Fingerprint, whatNeeds(d.Fingerprint, versions))
	if d.DryRun {
		visible.Eprintln(dryRunNotice)
		return nil
	}
	file.Remove(d.Fingerprint)
	if err := file.Write(ctx); err != nil {
		return err
	}
	visible.Printf("The key is removed from %s.\n", file.Path)
	visible.Eprintln("It is destroyed once every node, standby and copy of the recovery folder is rid of it. Restart each node whose key file has changed.")
	return nil
}

// checkUnneeded refuses a retired key without which the key in use does not open all that is current.
func (k *keysCommand) checkUnneeded(ctx context.Context, retired, inUse string) error {
	needs, err := k.operator().KeyNeeds(ctx)
	if err != nil {
		return err
	}
	if needs.InUse != inUse {
		return exit.Refused("the data key was rotated just now: run this command again")
	}
	if texts := needs.Of(retired); len(texts) > 0 {
		return exit.Refused("the key %s is still needed. %s Run this command again once coffer keys list says that nothing current needs the key",
			retired, strings.Join(texts, " "))
	}
	return nil
}
