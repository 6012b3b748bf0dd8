package datadir

import (
	"os"
	"path/filepath"
	"testing"

	"coffer/store/osfile"
)

const serviceUser = 4242

// servicesDir is a directory of the service's user, in which root makes files.
type servicesDir struct {
	DataDir
	t *testing.T
}

func newServicesDir(t *testing.T) *servicesDir {
	if os.Geteuid() != 0 {
		t.Skip("only root can make a directory for another user")
	}
	d := &servicesDir{DataDir: DataDir{Path: t.TempDir()}, t: t}
	d.must(os.Chown(d.Path, serviceUser, serviceUser))
	return d
}

func (d *servicesDir) must(err error) {
	d.t.Helper()
	if err != nil {
		d.t.Fatal(err)
	}
}

func (d *servicesDir) write(names ...string) {
	d.t.Helper()
	for _, name := range names {
		d.must(os.MkdirAll(filepath.Dir(d.File(name)), 0o700))
		d.must(os.WriteFile(d.File(name), nil, 0o600))
	}
}

func (d *servicesDir) wantOwner(want int, names ...string) {
	d.t.Helper()
	for _, name := range names {
		got, err := osfile.Owner(d.File(name))
		if err != nil || got != want {
			d.t.Errorf("%s belongs to user %d, want %d: %v", name, got, want, err)
		}
	}
}

func TestAHandoverGivesAwayWhateverRootHasMade(t *testing.T) {
	d := newServicesDir(t)
	handover := BeginHandover(d.Path)
	d.write(StateFile, "a-later-file", "a-later/folder/file")
	d.must(handover.Finish())
	d.wantOwner(serviceUser, StateFile, "a-later-file", "a-later", "a-later/folder/file")
}

func TestAHandoverCompletesThatOfAKilledCommand(t *testing.T) {
	d := newServicesDir(t)
	left := []string{IdentityFile, StateFile, DamageFile, "secrets/node.key", "snap/part"}
	d.write(left...)
	d.must(BeginHandover(d.Path).Finish())
	d.wantOwner(serviceUser, append(left, SecretsDir, SnapshotDir)...)
}

func TestAHandoverLeavesTheOperatorsFilesToRoot(t *testing.T) {
	d := newServicesDir(t)
	own := []string{"backup.key", "secrets/other.key", "secrets/ca.crt", "lost+found/file"}
	d.write(append(own, IdentityFile)...)
	d.must(os.Chmod(d.File("secrets/ca.crt"), 0o644))
	d.must(BeginHandover(d.Path).Finish())
	d.wantOwner(0, append(own, VolumeDir)...)
}

func TestAHandoverChangesNothingInADirectoryThatIsNoNodes(t *testing.T) {
	d := newServicesDir(t)
	d.write(LockFile, "secrets/ca.key")
	d.must(BeginHandover(d.Path).Finish())
	d.wantOwner(0, LockFile, SecretsDir, "secrets/ca.key")
}

func TestAHandoverGivesNothingAwayThroughALink(t *testing.T) {
	d := newServicesDir(t)
	elsewhere := &servicesDir{DataDir: DataDir{Path: t.TempDir()}, t: t}
	elsewhere.write("first", "second")
	handover := BeginHandover(d.Path)
	d.must(os.Symlink(elsewhere.Path, d.File(SecretsDir)))
	d.must(os.Link(elsewhere.File("second"), d.File(StateFile)))
	d.must(handover.Finish())
	elsewhere.wantOwner(0, ".", "first", "second")
}
