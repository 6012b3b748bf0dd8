package datadir

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"coffer/store/osfile"
)

// Handover gives what root writes into a data directory to the directory's owner, as whom the node runs.
// The command line puts one around every command, so that no command has to think of it.
// It does nothing for any other user, and nothing in a directory of root.
type Handover struct {
	dir DataDir
	// before has the names of the files that were root's when the command began.
	before map[string]bool
}

// BeginHandover notes which files are root's already, because those may be the operator's own. An empty path names no directory.
func BeginHandover(path string) *Handover {
	h := &Handover{dir: DataDir{Path: path}, before: map[string]bool{}}
	h.visitRootsFiles(func(f rootsFile) (enters bool) {
		h.before[f.name] = true
		return isNodesFile(f.name)
	})
	return h
}

// Finish gives away all that root has made since the beginning, whether the command has succeeded or not.
// It also gives away the node's own files that an earlier command has left behind, as one does that is killed.
func (h *Handover) Finish() (failure error) {
	isInUse := h.dir.Has(IdentityFile) || h.dir.Has(MakingFile)
	h.visitRootsFiles(func(f rootsFile) (enters bool) {
		if !h.before[f.name] {
			failure = cmp.Or(failure, f.give())
			return true
		}
		isRootsAlone := f.mode.Perm()&0o077 == 0
		if isInUse && isRootsAlone && isNodesFile(f.name) {
			_ = f.give() // A command that only reads must also work on read-only media.
		}
		return isNodesFile(f.name)
	})
	if failure != nil {
		return fmt.Errorf("this command wrote files to %s as root, and could not hand them over to the directory's owner: %w. Run chown -R on the directory before you start the node", h.dir.Path, failure)
	}
	return nil
}

// isNodesFile reports whether a node or a command writes a file or a folder of that name.
func isNodesFile(name string) bool {
	top, _, _ := strings.Cut(name, string(filepath.Separator))
	others := []string{LockFile, MakingFile, AttemptFile, RecoveryFile, StandbyFile, DamageFile, ForkFile, SecretsDir, "ballast"}
	files := slices.Concat(attemptFiles, others, secretPaths(SecretFiles, ""))
	return slices.Contains(scratchDirs, top) || slices.Contains(files, strings.TrimSuffix(name, Unfinished))
}

// rootsFile is a file or a folder of root in a directory of another user.
type rootsFile struct {
	name  string // from the top of the directory
	mode  fs.FileMode
	dir   *os.Root
	owner osfile.Ownership // of the directory
}

func (f rootsFile) give() error {
	err := f.dir.Lchown(f.name, f.owner.User, f.owner.Group)
	if errors.Is(err, fs.ErrNotExist) {
		return nil // A running node has removed it.
	}
	return err
}

// visitRootsFiles leaves out what root cannot read, since root has not written that. The directory's owner must not
// get a file from elsewhere through a link, so it follows no symbolic link and leaves out files with several names.
func (h *Handover) visitRootsFiles(visit func(rootsFile) (enters bool)) {
	if os.Geteuid() != 0 || h.dir.Path == "" {
		return
	}
	dir, err := os.OpenRoot(h.dir.Path)
	if err != nil {
		return
	}
	defer func() { _ = dir.Close() }() // Nothing is written through it.
	top, err := dir.Stat(".")
	if err != nil || osfile.OwnershipOf(top).User == 0 {
		return
	}
	_ = fs.WalkDir(dir.FS(), ".", func(name string, _ fs.DirEntry, _ error) error {
		info, err := dir.Lstat(name)
		if err != nil {
			return nil
		}
		present := osfile.OwnershipOf(info)
		isLinked := !info.IsDir() && present.Links > 1
		if present.User != 0 || isLinked {
			return nil
		}
		enters := visit(rootsFile{name: filepath.FromSlash(name), mode: info.Mode(), dir: dir, owner: osfile.OwnershipOf(top)})
		if info.IsDir() && !enters {
			return fs.SkipDir
		}
		return nil
	})
}
