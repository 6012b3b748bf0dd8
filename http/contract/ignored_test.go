package contract

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/node/command/operator"
)

// walkIgnored sends every route that reads JSON a member that it does not know: first to a
// node that names it, then to one that refuses it. VaultsPay's bodies are encrypted.
func walkIgnored(t *testing.T, c *apiContract) {
	for _, strict := range []string{"0", "1"} {
		r := newRoad(t, c, startAPI(t, map[string]string{settings.StrictRequests.Name: strict}))
		for _, e := range c.reached() {
			if !e.route.ReadsJSON() || e.area.StrictFields { // walkMemberInputs has those that always refuse.
				continue
			}
			request, _ := r.asInProduction(e)
			request.Header.Set("Content-Type", "application/json")
			if e.route.Writes() && !e.route.Spec.NoDryRun {
				request.URL.RawQuery = "dryRun=true" // A route that needs no member must not end the session.
			}
			response, answer := r.send(request, `{"misspelt":false}`)
			if response == nil {
				return
			}
			named, want := response.Header.Get(api.HeaderIgnored), e.refusal(api.CodeUnknownField)
			refused := response.StatusCode == want.Status && says(answer, want) && strings.Contains(answer, "misspelt")
			if refused != (strict == "1") || refused != (named == "") || !refused && named != "misspelt" {
				t.Errorf("strict %s: %s answers %d %s and ignores %q", strict, e, response.StatusCode, answer, named)
			}
		}
	}
}

// A client that is told 400 believes that no money has moved, so the setting must not refuse
// what was accepted before it was switched on.
func TestStrictRequestsLeaveAloneWhatWasAcceptedBefore(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	n := startAPIIn(t, dir, map[string]string{"AEVION_FOUR_EYES": "1", "QPAYNET_ADMIN_EMAILS": "admin@example.org,second@example.org"})
	c := newClient(n.URL())
	t.Cleanup(c.close)
	ann, admin, second := signUp(t, n, "ann"), account(t, n, "aevion", "admin"), account(t, n, "aevion", "second")
	wallet := openWallet(t, c, ann.token, "first")
	post := func(who http.Header, path, key, body string, status int, ignored string) (out struct{ TransactionID, ApprovalID string }) {
		t.Helper()
		request, err := http.NewRequest(http.MethodPost, n.URL()+"/api/qpaynet"+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		request.Header = http.Header{"Authorization": who["Authorization"], "Content-Type": {"application/json"}, "Idempotency-Key": {key}}
		response, answer, err := apiSend(request, body)
		if err != nil {
			t.Fatal(err)
		}
		if named := response.Header.Get(api.HeaderIgnored); response.StatusCode != status || named != ignored || json.Unmarshal(answer, &out) != nil {
			t.Fatalf("%s under %s answers %d %s and ignores %q, want %d and %q", path, key, response.StatusCode, answer, named, status, ignored)
		}
		return out
	}
	asAnn, deposit := ann.inScripts("ann").Header, fmt.Sprintf(`{"walletId":%q,"amount":5000,"capture":false}`, wallet)
	made := post(asAnn, "/deposit", "first", deposit, http.StatusOK, "capture")
	refund := fmt.Sprintf(`{"txId":%q,"reason":"a mistake","notify":false}`, made.TransactionID)
	ask := fmt.Sprintf(`{"toWalletId":%q,"amount":100,"expiresAt":null}`, wallet)
	post(asAnn, "/requests", "ask", ask, http.StatusCreated, "")
	post(admin.Header, "/admin/refund", "null", fmt.Sprintf(`{"txId":%q,"reason":"a mistake","amount":null}`, made.TransactionID), http.StatusBadRequest, "")
	wish := post(admin.Header, "/admin/refund", "refund", refund, http.StatusAccepted, "notify")

	if _, err := operator.NewOperator(dir).Change(t.Context(), settings.StrictRequests.Name, new("1")); err != nil {
		t.Fatal(err)
	}
	post(asAnn, "/deposit", "second", deposit, http.StatusBadRequest, "")
	post(asAnn, "/requests", "ask-anew", ask, http.StatusBadRequest, "")
	if again := post(asAnn, "/deposit", "first", deposit, http.StatusOK, "capture"); again != made || c.balance(t, ann.token, wallet) != 5000 {
		t.Errorf("the repetition answers %v, the first request %v", again, made)
	}
	post(asAnn, "/requests", "ask", ask, http.StatusCreated, "")
	post(admin.Header, "/admin/refund", "refund", refund, http.StatusAccepted, "notify")
	post(admin.Header, "/admin/refund", "another", refund, http.StatusBadRequest, "")
	post(second.Header, "/admin/approvals/"+wish.ApprovalID+"/approve", "approve", "", http.StatusOK, "")
	if left := c.balance(t, ann.token, wallet); left != 0 {
		t.Errorf("after the approved refund the wallet holds %d", left)
	}
}
