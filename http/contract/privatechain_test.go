package contract

import (
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/node/command/operator"
)

func (l *paidLedger) chainPaths(prefix string) (paths []string) {
	routes := []string{"checkpoint", "tile/0/000.p/4", "consistency?old=1&new=4", "entries/" + l.transfer.TransactionID + "/proof"}
	if prefix == "/api/veilnetx-ledger/" {
		routes = append(routes, "head", "chain/head", "chain/verify", "chain/verify?from=1&to=2", "entries?kind=epoch", "../veilnetx/chain/head")
	}
	for _, route := range routes {
		paths = append(paths, strings.Replace(prefix+route, "veilnetx-ledger/../", "", 1))
	}
	return paths
}

func (l *paidLedger) publishChain() {
	submit(l.T, l.node, bank.Root, settings.UpdateSettings, settings.Update{By: "test", Changes: []settings.Change{{Name: settings.PublicChain.Name, Text: "1"}}})
}

func TestTheLengthOfTheChainNeedsACredentialUntilItIsPublished(t *testing.T) {
	t.Parallel()
	l := newPaidLedger(t, "")
	shop, err := operator.NewOperator(l.dir).CreateLedger(t.Context(), "shop", "UTC")
	if err != nil {
		t.Fatal(err)
	}
	credentials := map[string]string{"/ledger/v1/": shop.Key, "/api/veilnetx-ledger/": l.eve.token}
	for prefix, credential := range credentials {
		for _, path := range l.chainPaths(prefix) {
			l.expect(http.StatusForbidden, path, "")
			l.expect(http.StatusOK, path, credential)
			if r := l.get(path, credential[:len(credential)-4]+"0000"); r.status != http.StatusForbidden && r.status != http.StatusUnauthorized {
				t.Errorf("%s answers %d to a wrong credential", path, r.status)
			}
		}
		if control := l.get(prefix+"tile/0/000.p/4", credential).cacheControl; control != "no-store" {
			t.Errorf("a private tile below %s has Cache-Control %q", prefix, control)
		}
	}
	l.publishChain()
	for prefix := range credentials {
		for _, path := range l.chainPaths(prefix) {
			l.expect(http.StatusOK, path, "")
		}
	}
}

func TestAStrangerReadsNoPositionOfTheLogUntilTheChainIsPublished(t *testing.T) {
	t.Parallel()
	l := newPaidLedger(t, "")
	isHidden := func(path, token string) bool {
		t.Helper()
		request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, l.node.URL()+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		if token != "" {
			request.Header.Set("Authorization", "Bearer "+token)
		}
		response, _, err := apiSend(request, "")
		if err != nil {
			t.Fatal(err)
		}
		return response.Header.Get("Coffer-Index") == "1:0"
	}
	for _, path := range []string{"/ledger/v1/health", "/ledger/v1/checkpoint", "/api/qpaynet/health", "/console/sign-in"} {
		if !isHidden(path, "") {
			t.Errorf("%s tells a stranger how many writes there were", path)
		}
	}
	if isHidden("/api/qpaynet/wallets", l.eve.token) {
		t.Error("a customer gets no index for a session read")
	}
	l.publishChain()
	if isHidden("/ledger/v1/health", "") {
		t.Error("the index stays hidden although the chain is public")
	}
}

func TestHealthRoutesAnswerStrangersWithoutCounts(t *testing.T) {
	t.Parallel()
	l := newPaidLedger(t, "")
	counts := map[string]string{
		"/api/qpaynet/health": "wallets", "/api/ztide/health": "rankedUsers", "/api/veilnetx-ledger/health": "height", "/api/veilnetx/health": "height",
	}
	expectCounts := func(who, token string, shown func(field string) bool) {
		t.Helper()
		for path, field := range counts {
			if body := l.expect(http.StatusOK, path, token); strings.Contains(body, `"`+field+`"`) != shown(field) {
				t.Errorf("%s answers %s with %s", path, who, body)
			}
		}
	}
	expectCounts("a stranger", "", func(string) bool { return false })
	expectCounts("a customer", l.eve.token, func(field string) bool { return field == "height" })
	expectCounts("an accountant", l.staff(identity.Accountant).token, func(string) bool { return true })
	l.publishChain()
	expectCounts("a stranger, once the chain is public,", "", func(string) bool { return true })
}
