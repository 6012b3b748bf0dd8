package simulate

import (
	"archive/tar"
	"compress/gzip"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/http/admin"
)

// release is a data directory that an earlier release has left in testdata/releases.
type release struct {
	commit, data, archive string
	// inherited are the tenants that have a business of their own in it, of which the simulation has no records.
	inherited []string
	// mayWait says that a node serves the release's data before the upgrade is finalized.
	mayWait bool
	hasList bool
}

var releases = map[string]release{
	"0.1": {commit: "b52b99c", data: "stopped.tar.gz", inherited: []string{qash, vaultsPay, virtuOZ, myPayVerse}},
	"0.2": {commit: "55a99afe", data: "stopped.tar.gz", archive: "archive.tar.gz", inherited: []string{qash, vaultsPay, virtuOZ, myPayVerse}},
	"0.3": {commit: "38a5aa41", data: "bound.tar.gz", inherited: []string{"rent"}, hasList: true},
	"0.4": {commit: "a5479d73", data: "bound.tar.gz", inherited: []string{"rent"}, hasList: true},
	"0.5": {commit: "6d008242", data: "bound.tar.gz", inherited: []string{"rent"}, hasList: true},
	"0.6": {commit: "0c8e5bb7", data: "bound.tar.gz", inherited: []string{"rent"}, hasList: true, mayWait: true},
}

// beginWith replaces the new installation by one of an earlier release. It does nothing once the story has begun.
func (w *world) beginWith(s step) {
	if w.steps > 1 {
		return
	}
	r := releases[s.arguments[0]]
	folder := filepath.Join("..", "..", "..", "testdata", "releases", r.commit)
	w.stop()
	w.dataDir = w.newDir("data")
	w.unpack(filepath.Join(folder, r.data), w.dataDir)
	if r.archive != "" {
		w.unpack(filepath.Join(folder, r.archive), w.path("archive"))
	}
	w.adoptSecrets(filepath.Join(folder, "environment.txt"))
	w.inherited = r.inherited
	w.isUnfinalized = true
	w.hasList = r.hasList
	w.start()
	if !r.mayWait {
		w.finalize()
	}
	w.set("COFFER_SANDBOX", "0")
	if w.checkOff != "" {
		w.switchCheckOff()
	}
}

func (w *world) adoptSecrets(path string) {
	text, err := os.ReadFile(path)
	w.must(err)
	for line := range strings.Lines(string(text)) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), "=")
		switch name {
		case "VEILNETX_SALT":
			w.salts = []string{value}
		case "COFFER_DATA_KEY":
			w.dataKeys = []string{value}
		case "COFFER_CHAIN_KEY":
			w.variables[name] = value
		}
	}
	delete(w.variables, "COFFER_LOG_KEY") // The directory has the signing keys.
	delete(w.variables, "COFFER_SNAPSHOT_KEY")
}

func (w *world) unpack(path, dir string) {
	file, err := os.Open(path)
	w.must(err)
	defer func() { _ = file.Close() }() // It was only read.
	plain, err := gzip.NewReader(file)
	w.must(err)
	for packed := tar.NewReader(plain); ; {
		header, err := packed.Next()
		if errors.Is(err, io.EOF) {
			return
		}
		w.must(err)
		if header.Typeflag != tar.TypeReg {
			continue
		}
		content, err := io.ReadAll(packed)
		w.must(errors.Join(err, os.MkdirAll(filepath.Dir(filepath.Join(dir, header.Name)), 0o700)))
		w.must(os.WriteFile(filepath.Join(dir, header.Name), content, 0o600))
	}
}

// finalize ends an upgrade as the manual says, unless that is done, or would switch the story's check on again.
func (w *world) finalize() {
	if !w.isUnfinalized || w.checkOff != "" {
		return
	}
	w.must(w.first.FinalizeUpgrade(w.ctx, admin.Finalize{Version: int64(fsm.NewestVersion)}))
	w.isUnfinalized = false
	for who := range w.logins {
		if strings.HasPrefix(who, vaultsPay) {
			delete(w.logins, who) // The next login replaces the credential.
		}
	}
	w.meetings.noteOnAllOpen(upgrades)
}

// oldNode submits a command as a node of an earlier release.
type oldNode struct{ context.Context }

func (oldNode) Origin() fsm.Origin {
	return fsm.Origin{Actor: fsm.Actor{Kind: fsm.Node, ID: "old"}, RequestID: fsm.NewRequestID()}
}

func (oldNode) Settled(fsm.Outcome) {}

// switchCheckOff does what a node of release 0.6 did with a switch in its environment. Today's program has no way to do that.
func (w *world) switchCheckOff() {
	update := settings.Update{By: "the story", Changes: []settings.Change{{Name: w.checkOff, Text: "0"}}}
	_, err := settings.UpdateSettings.Submit(oldNode{w.ctx}, w.node, update)
	w.must(err)
}

// isInherited reports whether an alarm is only about the business that an earlier release has left.
func (w *world) isInherited(a admin.Alarm) bool {
	return slices.ContainsFunc(w.inherited, func(name string) bool { return strings.Contains(a.Node, name) })
}
