package node

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	reports "coffer/http/service/books"
	"coffer/node/command/operator"
	"coffer/node/offline"
)

func TestLegacyEntriesGiveTheSameBooksInAnExport(t *testing.T) {
	skipIfShort(t)
	l, dir := readLegacyNode(t, "dev"), legacyDir(t, "dev")
	_, err := l.upgrade(t, dir)
	succeed(t, err)
	h, _ := l.start(t, dir)
	defer h.end(t)
	var text bytes.Buffer
	eventually(t, "a policy", func() bool { return operator.ShowPolicy(t.Context(), dir, &text) == nil })
	export, policy := filepath.Join(t.TempDir(), "export"), filepath.Join(t.TempDir(), "policy")
	succeed(t, os.WriteFile(policy, text.Bytes(), 0o600))
	succeed(t, operator.ExportSnapshot(t.Context(), dir, export, 0, nil))

	r := reports.Request{Report: reports.TrialBalanceReport, Format: "csv"}
	var exported, live strings.Builder
	_, err = offline.WriteBooks(t.Context(), export, policy, r, &exported, os.Stderr)
	succeed(t, err)
	eventually(t, "the node's books", func() bool { return operator.NewOperator(dir).Books(t.Context(), r, &live) == nil })
	if exported.String() != live.String() || !strings.Contains(live.String(), "aevion:funding:KZT:legacy,asset") {
		t.Errorf("the node has\n%s\nand its export\n%s", &live, &exported)
	}
}
