package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"path/filepath"
	"strconv"

	"coffer/node/exit"
	"coffer/store/osfile"
)

// CheckOwner refuses a directory that is being made, if its owner could not open the files in it.
// It goes by a file of this attempt and not by the process, since a network file system may map users.
// Root has more rights than the node will have, so root also tries whether the owner can write to the other directories.
func (d *DataDir) CheckOwner(others ...string) error {
	err := osfile.GiveToOwnerOf(d.Path, d.File(MakingFile)) // This shows that the Handover will work.
	if err != nil {
		return exit.Refused("cannot hand %s over to the owner of its directory: %v; run this command as the directory's owner", d.File(MakingFile), err)
	}
	owner, err := osfile.Owner(d.Path)
	if err != nil {
		return err
	}
	maker, err := osfile.Owner(d.File(MakingFile))
	switch {
	case err != nil || owner == 0:
		return err
	case maker != owner:
		return exit.Refused("%s belongs to %s, and a node run by that user could not open files created by %s; run this command as the directory's owner, or change the owner", d.Path, nameOf(owner), nameOf(maker))
	case os.Geteuid() != 0:
		return nil
	}
	err = asUser(owner, func() error { return d.tryAccess(others) })
	if err != nil {
		return exit.Refused("%s belongs to %s, and a node run by that user would lack access: %v; give that user the permission, or change the directory's owner", d.Path, nameOf(owner), err)
	}
	return nil
}

// tryAccess reads from the directory, and writes to each of the others that exists.
func (d *DataDir) tryAccess(others []string) error {
	note, err := filepath.Abs(d.File(MakingFile))
	if err == nil {
		_, err = os.ReadFile(note)
	}
	if err != nil {
		return err
	}
	for _, dir := range others {
		err = TryWriting(dir)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// TryWriting makes a file in a directory, and removes it again.
func TryWriting(dir string) error {
	probe, err := os.CreateTemp(dir, ".coffer-probe-")
	if err != nil {
		return fmt.Errorf("write to %s: %w", dir, errors.Unwrap(err))
	}
	return errors.Join(probe.Close(), os.Remove(probe.Name()))
}

func nameOf(id int) string {
	found, err := user.LookupId(strconv.Itoa(id))
	if err != nil {
		return "user " + strconv.Itoa(id)
	}
	return found.Username
}
