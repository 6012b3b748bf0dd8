package node

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/listen"
	"coffer/node/pki"
)

// An interrupted join is refused permanently if it has written a secret that the directory does not know as its own.
func TestTheDataDirectoryKnowsEverySecretThatANodeWrites(t *testing.T) {
	for _, name := range []string{
		pki.AuthorityFile, pki.AuthorityKeyFile, pki.NodeKeyFile, pki.NextKeyFile, pki.CertificateFile,
		keystore.TokenKeyFile, keystore.SaltFile, keystore.DataKeyFile, keystore.LogKey.File, keystore.SnapshotKey.File,
	} {
		if !slices.Contains(datadir.SecretFiles, name) {
			t.Errorf("datadir.SecretFiles lacks %s", name)
		}
	}
}

func TestAMadeUpSecretOverwritesNoOther(t *testing.T) {
	var terminal bytes.Buffer
	n := &Node{dir: &datadir.DataDir{Path: t.TempDir()}, config: Config{Terminal: &terminal}}
	n.showSecret("COFFER_CHAIN_KEY", "the first")
	n.showSecret("COFFER_CHAIN_KEY", "the second")
	held, err := os.ReadFile(n.dir.File("secrets/coffer_chain_key"))
	if err != nil || string(held) != "the first\n" || !strings.Contains(terminal.String(), "holds another secret") {
		t.Errorf("the file holds %q, and the developer reads %q: %v", held, terminal.String(), err)
	}
}

func TestABackupOverwritesNoFileThatAppearsWhileItIsMade(t *testing.T) {
	dir := shortTempDir(t)
	path := filepath.Join(dir, "night.coffer")
	socket, err := listen.ListenSocket(filepath.Join(dir, datadir.AdminSocket))
	if err != nil {
		t.Fatal(err)
	}
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		const sumOfABC = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
		w.Header().Set("Trailer", "Coffer-Backup-Sha256")
		_, err := io.WriteString(w, "abc")
		w.Header().Set("Coffer-Backup-Sha256", sumOfABC)
		if err := errors.Join(err, os.WriteFile(path, []byte("mine"), 0o600)); err != nil {
			t.Error(err)
		}
	})}
	go func() { _ = server.Serve(socket) }() // It ends with the test.
	defer func() { _ = server.Close() }()

	_, err = operator.CreateBackup(t.Context(), dir, path, admin.BackupOrder{}, nil)
	if exit.CodeOf(err) != exit.ExitRefused {
		t.Errorf("the backup ends with %v", err)
	}
	held, err := os.ReadFile(path)
	if err != nil || string(held) != "mine" {
		t.Errorf("the file holds %q: %v", held, err)
	}
}

// shortTempDir is a temporary directory whose path leaves room for the name of a socket.
func shortTempDir(t *testing.T) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "own")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) }) // The system clears what is left.
	return dir
}
