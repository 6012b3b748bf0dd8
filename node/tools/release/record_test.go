//go:build linux

package release

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/store"
)

// TestRecord records this tree and its program as a release, into the directory that
// RECORD names. The directory must not exist, so no fixture is ever written twice.
func TestRecord(t *testing.T) {
	folder := os.Getenv("RECORD")
	if folder == "" {
		t.Skip("RECORD names no directory")
	}
	check(t, os.Mkdir(folder, 0o755))
	writeLines(t, filepath.Join(folder, offeredFixture), offered(t, fsm.NewestVersion).lines())
	writeLines(t, filepath.Join(folder, "stored.txt.gz"), slices.Sorted(maps.Keys(stored(t))))
	writeLines(t, filepath.Join(folder, clientsFixture), exported(t, clientSources).lines())
	recordDocuments(t, folder)
	recordInputs(t, folder)
	recordLog(t, folder)
	recordUpgradeLog(t, folder)
	recordData(t, folder)
	recordBound(t, folder)
	recordSite(t, folder)
	recordCommitted(t, filepath.Join(folder, programsFixture), "testdata/clients/coffer-*", "testdata/clients/calls-*", "http/ledger/client/*.go")
	recordCommitted(t, filepath.Join(folder, manualFixture), "README.md", "docs", ":!docs/pictures", ":!docs/release-notes.md")
	writeLines(t, releasedRoutes, withNewRoutes(readLines(t, releasedRoutes), fsm.ReleaseOf(fsm.NewestVersion)))
}

// recordCommitted keeps the files of the last commit that some pathspecs of git select.
func recordCommitted(t *testing.T, path string, pathspecs ...string) {
	git := exec.Command("git", append([]string{"archive", "HEAD"}, pathspecs...)...)
	git.Dir = root
	archive, err := git.Output()
	check(t, err)
	write(t, path, archive)
}

func recordDocuments(t *testing.T, folder string) {
	all := map[string]json.RawMessage{}
	for path, document := range documents(t) {
		all[path] = document
	}
	writeJSON(t, filepath.Join(folder, documentsFixture), all)
}

// recordInputs copies the wire form of every command from the goldens of this tree.
func recordInputs(t *testing.T, folder string) {
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(handlers(t))) {
		lines = append(lines, name+" "+readLines(t, root+"/testdata/wire/"+strings.ReplaceAll(name, "/", ".")+".hex")[0])
	}
	writeLines(t, filepath.Join(folder, "inputs.txt.gz"), lines)
}

// recordLog takes the golden history of this tree, and adds the commands that it lacks.
func recordLog(t *testing.T, folder string) {
	b := bank.New(t, fsmtest.Options{})
	for _, line := range readLines(t, root+"/testdata/wire/history.txt")[1+len(b.History()):] {
		entry, err := hex.DecodeString(line)
		check(t, err)
		b.Deliver(b.Log(raft.LogCommand, entry))
	}
	b.Read(func(v *store.View) { b.Clock = v.Applied().Time })
	// The history has used the request ids that the machine would give out next.
	submit := func(name string, actor fsm.Actor, input any) {
		id := fsm.RequestID(binary.BigEndian.AppendUint64([]byte("recorded"), uint64(len(b.History()))))
		b.Apply(fsm.Request{Command: name, Actor: actor, RequestID: id, KeepRejection: true, Payload: store.Encode(input)})
	}
	operator := fsm.Actor{Kind: fsm.Operator, ID: "root"}
	submit(fsm.RecordAction.Name, operator, &fsm.Note{Action: "backup", About: "before an upgrade"})
	submit(fsm.FinalizeUpgrade.Name, operator, &fsm.Upgrade{Version: fsm.NewestVersion})
	submit(fsm.FinalizeUpgrade.Name, operator, &fsm.Upgrade{Version: fsm.NewestVersion + 1})
	writeLog(t, filepath.Join(folder, "commands.log.gz"), b)
}

// writeLog writes the history of a bank in the form of readRecording.
func writeLog(t *testing.T, path string, b *bank.Bank) {
	lines := []string{"salt " + fsmtest.Secret, "salt the-second-salt-of-all-test-banks"}
	b.Read(func(v *store.View) { lines = append(lines, strings.TrimSpace(stateOf(t, v))) })
	for _, log := range b.History() {
		lines = append(lines, fmt.Sprintf("entry %d %d %d %x", log.Index, log.Term, log.Type, log.Data))
	}
	writeLines(t, path, lines)
}

// write makes a file, compressed if its name ends in .gz.
func write(t *testing.T, path string, content []byte) {
	t.Helper()
	if filepath.Ext(path) == ".gz" {
		var packed bytes.Buffer
		packer, err := gzip.NewWriterLevel(&packed, gzip.BestCompression)
		check(t, err)
		_, err = packer.Write(content)
		check(t, errors.Join(err, packer.Close()))
		content = packed.Bytes()
	}
	check(t, os.WriteFile(path, content, 0o644))
}

func writeLines(t *testing.T, path string, lines []string) {
	write(t, path, []byte(strings.Join(lines, "\n")+"\n"))
}

func writeJSON(t *testing.T, path string, value any) {
	text, err := json.MarshalIndent(value, "", " ")
	check(t, err)
	write(t, path, append(text, '\n'))
}

// pack makes a .tar.gz of a directory. It leaves out the socket of a killed node, and
// the ballast, which holds no data and is made again by every start.
func pack(t *testing.T, path, dir string) {
	for _, name := range []string{"admin.sock", "ballast"} {
		if err := os.Remove(filepath.Join(dir, name)); !errors.Is(err, fs.ErrNotExist) {
			check(t, err)
		}
	}
	var plain bytes.Buffer
	archive := tar.NewWriter(&plain)
	check(t, errors.Join(archive.AddFS(os.DirFS(dir)), archive.Close()))
	write(t, path, plain.Bytes())
}
