package contract

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/settings"
	"coffer/node"
	"coffer/node/command/operator"
)

// startAtGuardLevel4 starts a node on the data of release 0.6, with version 6 in force and all guards off.
func startAtGuardLevel4(t *testing.T) (*node.Node, *operator.Operator) {
	t.Helper()
	const release = "../../testdata/releases/0c8e5bb7/"
	lines, err := os.ReadFile(release + "environment.txt")
	dir, archive := t.TempDir(), t.TempDir()
	environment := map[string]string{"AEVION_ENV": "production"}
	if err := errors.Join(err, untar(release+"stopped.tar.gz", dir), untar(release+"archive.tar.gz", archive)); err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(lines)) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), "=")
		environment[name] = value
	}
	n := startAPIIn(t, dir, environment, func(c *node.Config) { c.ArchiveDir = archive })
	lowest := settings.Change{Name: settings.LegacyGuardLevel.Name, Text: "4"}
	submit(t, n, bank.Root, settings.UpdateSettings, settings.Update{By: "root", Changes: []settings.Change{lowest}})
	return n, operator.NewOperator(dir)
}

// finalize puts version 7 in force, as soon as the node has announced that it knows it.
func finalize(t *testing.T, n *node.Node) {
	t.Helper()
	eventually(t, "the upgrade is finalized", func() bool {
		_, err := fsm.FinalizeUpgrade.Submit(askedBy(t, bank.Root), n, fsm.Upgrade{Version: 7})
		return err == nil
	})
}

func TestFinalizingRefusesNullAmountsAndTellsReadersOfLostEvents(t *testing.T) {
	t.Parallel()
	n, root := startAtGuardLevel4(t)
	createLedger := func(name string) string {
		t.Helper()
		made, err := root.CreateLedger(t.Context(), name, "UTC")
		if err != nil {
			t.Fatal(err)
		}
		return made.Key
	}
	b := shopBooks{client: newClient(n.URL() + "/ledger/v1"), t: t, node: n, key: createLedger("bakery")}
	t.Cleanup(b.close)
	must[any](t, b.client, "POST", "/accounts", b.key, `{"name":"bank","type":"asset","currency":"EUR"}`)
	must[any](t, b.client, "POST", "/accounts", b.key, `{"name":"ann","type":"liability","currency":"EUR"}`)
	must[any](t, b.client, "POST", "/transactions", b.key, `{"postings":[{"debit":"bank","credit":"ann","amount":1000}]}`)
	captureNull := func(hold, idempotencyKey string, status int) {
		t.Helper()
		r, err := b.do("POST", "/holds/"+hold+"/capture", b.key, idempotencyKey, []byte(`{"postings":null}`))
		if err != nil || r.status != status {
			t.Errorf("the capture %s: got %d %s (%v), want %d", idempotencyKey, r.status, r.body, err, status)
		}
	}
	hold := func() string {
		return must[struct{ ID string }](t, b.client, "POST", "/holds", b.key, `{"debit":"ann","credit":"bank","amount":100}`).ID
	}
	first := hold()
	rival := createLedger("rival")
	must[any](t, b.client, "POST", "/accounts", rival, `{"name":"bank","type":"asset","currency":"EUR"}`)
	unknown := must[struct{ Items []letter }](t, b.client, "GET", "/events", rival, "").Items[0].ID
	submit(t, n, someNode, fsm.BeginEpoch, fsm.EpochReason{Epoch: 100, Reason: "restored"})

	captureNull(first, "first", http.StatusOK)
	b.responds(b.key, "GET /events?after="+unknown, "", http.StatusOK, `"items"`)
	finalize(t, n)
	captureNull(hold(), "second", http.StatusBadRequest)
	captureNull(first, "first", http.StatusOK) // A refusal of this retry would say that no money has moved.
	b.responds(b.key, "GET /events?after="+unknown, "", http.StatusConflict, `"lastEventId"`)
}

func untar(path, dir string) error {
	packed, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	plain, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return err
	}
	for archive := tar.NewReader(plain); ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		content, err := io.ReadAll(archive)
		if name := filepath.Join(dir, header.Name); header.Typeflag == tar.TypeDir {
			err = errors.Join(err, os.MkdirAll(name, 0o700))
		} else {
			err = errors.Join(err, os.WriteFile(name, content, 0o600))
		}
		if err != nil {
			return err
		}
	}
}
