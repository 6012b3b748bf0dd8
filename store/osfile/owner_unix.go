//go:build unix

package osfile

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"syscall"
)

// Owner returns the id of the user who owns a file.
func Owner(path string) (int, error) {
	user, _, err := owners(path)
	return user, err
}

func owners(path string) (user, group int, err error) {
	info, err := os.Stat(path)
	if err != nil {
		return 0, 0, err
	}
	system, ok := info.Sys().(*syscall.Stat_t)
	if !ok {
		return 0, 0, fmt.Errorf("the owner of %s is not known", path)
	}
	return int(system.Uid), int(system.Gid), nil
}

// GiveToOwnerOf gives a file the user and the group of a directory, so that what root makes for a service
// belongs to that service. It does nothing unless both this process and the file are root's, and the
// directory is another user's. A missing file is no error, and the target of a symbolic link is not changed.
func GiveToOwnerOf(dir, path string) error {
	if os.Geteuid() != 0 {
		return nil
	}
	user, group, err := owners(dir)
	if err != nil || user == 0 {
		return err
	}
	present, err := Owner(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil || present != 0 {
		return err
	}
	return os.Lchown(path, user, group)
}

// OwnershipOf returns whose a file is, from what the system has said of it.
func OwnershipOf(info fs.FileInfo) Ownership {
	system, ok := info.Sys().(*syscall.Stat_t)
	if !ok {
		return Ownership{}
	}
	return Ownership{User: int(system.Uid), Group: int(system.Gid), Links: uint64(system.Nlink)}
}
