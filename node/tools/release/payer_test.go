//go:build linux

package release

import (
	"bytes"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
)

func TestAPayerAndAStreetWaitUntilTheUpgradeIsFinalized(t *testing.T) {
	t.Parallel()
	n := serveBound(t, filepath.Join("..", "..", "..", "testdata", "releases", "6d008242", boundFixture))
	expect := func(wantedStatus int, wantedText string) {
		t.Helper()
		for i, addition := range []string{`"payer":{"name":"Ann"},"payee":{`, `"payee":{"street":"1 Main St","town":"Bonn","country":"DE",`} {
			order := strings.Replace(payoutOrder(fmt.Sprint("on-behalf-", i), 1), `"payee":{`, addition, 1)
			status, body, _ := n.try(ledgerCall("POST", "/payouts", order))
			if status != wantedStatus || !bytes.Contains(body, []byte(wantedText)) {
				t.Errorf("%s: %d %s", order, status, body)
			}
		}
	}
	expect(http.StatusConflict, "upgrade_not_finalized")
	n.program.run("cluster", "finalize-upgrade")
	expect(http.StatusCreated, "on-behalf")
}
