//go:build linux

package release

import (
	"bytes"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
)

func TestEventsNameABankAccountOnlyFromTheUpgradeOn(t *testing.T) {
	t.Parallel()
	n := serveBound(t, filepath.Join("..", "..", "..", "testdata", "releases", "6d008242", boundFixture))
	const named = `"bankAccount":"main"`
	expect := func(c call, wantedStatus int, text string, times int) {
		t.Helper()
		status, body, _ := n.try(c)
		if status != wantedStatus || bytes.Count(body, []byte(text)) != times {
			t.Errorf("%s: want %d with %s %d times, got %d %s", c.Request, wantedStatus, text, times, status, body)
		}
	}
	events := ledgerCall("GET", "/events?limit=1000&types=payout.created,payout.updated,line.created,line.updated", "")
	orderAtMain := func(reference string) call {
		return ledgerCall("POST", "/payouts", strings.Replace(payoutOrder(reference, 1), `"payee"`, named+`,"payee"`, 1))
	}
	recorded := ledgerCall("POST", "/payouts", strings.Replace(payoutOrder("submitted", 200), `"payee"`, named+`,"payee"`, 1))
	expect(recorded, http.StatusOK, named, 1)
	expect(events, http.StatusOK, named, 0)
	expect(orderAtMain("after"), http.StatusCreated, named, 1)
	expect(events, http.StatusOK, named, 1)
	expect(ledgerCall("GET", "/bank/accounts", ""), http.StatusOK, `"name":"main"`, 1)
}
