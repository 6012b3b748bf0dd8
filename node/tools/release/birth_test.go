//go:build linux

package release

import (
	"bytes"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
)

func TestAPayeesBirthWaitsUntilTheUpgradeIsFinalized(t *testing.T) {
	t.Parallel()
	n := serveBound(t, filepath.Join("..", "..", "..", "testdata", "releases", "38a5aa41", boundFixture))
	order := ledgerCall("POST", "/payouts", strings.Replace(payoutOrder("born", 1), `"name"`, `"birth":"1980","name"`, 1))
	status, body, _ := n.try(order)
	if status != http.StatusConflict || !bytes.Contains(body, []byte("upgrade_not_finalized")) {
		t.Errorf("before finalizing: %d %s", status, body)
	}
	n.program.run("cluster", "finalize-upgrade")
	status, body, _ = n.try(order)
	if status != http.StatusCreated {
		t.Errorf("after finalizing: %d %s", status, body)
	}
}
