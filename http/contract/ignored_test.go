package contract

import (
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/admin"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/node/command/operator"
)

// walkIgnored sends every route that reads JSON a member that it does not know, without and with the setting.
// VaultsPay's bodies are encrypted.
func walkIgnored(t *testing.T, c *apiContract) {
	for _, strict := range []string{"0", "1"} {
		r := newRoad(t, c, startAPI(t, map[string]string{settings.StrictRequests.Name: strict}))
		for _, e := range c.reached() {
			if !e.route.ReadsJSON() {
				continue
			}
			rule := e.route.Spec.Unknown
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
			mustRefuse := rule != api.AcceptUnknown && (e.guardsUnknown() || e.area.StrictFields || strict == "1")
			if refused != mustRefuse || refused != (named == "") || !refused && named != "misspelt" {
				t.Errorf("strict %s: %s answers %d %s and ignores %q", strict, e, response.StatusCode, answer, named)
			}
		}
	}
}

func (e *endpoint) guardsUnknown() bool {
	return e.route.Writes() && e.route.Spec.Unknown == api.RefuseUnknown
}

// walkParameters sends every write that refuses unknown fields an unknown parameter.
func walkParameters(t *testing.T, c *apiContract) {
	r := newRoad(t, c, startAPI(t, nil))
	for _, e := range c.reached() {
		if !e.guardsUnknown() || !e.route.ReadsJSON() {
			continue
		}
		request, _ := r.asInProduction(e)
		request.Header.Set("Content-Type", "application/json")
		request.URL.RawQuery = "misspelt=1"
		want := e.refusal(api.CodeUnknownField)
		response, answer := r.send(request, "{}")
		if response != nil && (response.StatusCode != want.Status || !says(answer, want) || !strings.Contains(answer, "misspelt")) {
			t.Errorf("%s answers an unknown parameter with %d %s", e, response.StatusCode, answer)
		}
	}
}

// A client that is told 400 believes that no money has moved, so finalizing must not refuse what was accepted before.
func TestFinalizingRefusesUnknownFieldsButNotWhatWasAcceptedBefore(t *testing.T) {
	t.Parallel()
	n, root := startAtGuardLevel4(t)
	for name, value := range map[string]string{
		"AEVION_FOUR_EYES": "1", "QPAYNET_STUB_DEPOSIT": "1", "AEVION_ADMIN_REQUIRE_MFA": "0", "AEVION_REQUIRE_VERIFIED_EMAIL": "0",
	} {
		if _, err := root.Change(t.Context(), name, &value); err != nil {
			t.Fatal(err)
		}
	}
	c := newClient(n.URL())
	t.Cleanup(c.close)
	register := func(name string) apiUser { // The release's data has its own secret for tokens.
		email := name + "@example.org"
		made := must[struct {
			Token string
			User  struct{ ID string }
		}](t, c, "POST", "/api/auth/register", "", fmt.Sprintf(`{"email":%q,"password":"a long way to go"}`, email))
		return apiUser{id: made.User.ID, email: email, token: made.Token}
	}
	ann, first, second := register("annika"), register("first-admin"), register("second-admin")
	for _, who := range []apiUser{first, second} {
		operate(t, n, identity.GrantRole, identity.RoleChange{Subject: subject(who), Role: identity.MoneyAdmin})
	}
	wallet := openWallet(t, c, ann.token, "first")
	post := func(who apiUser, path, key, body string, status int, ignored string) (out struct{ TransactionID, ApprovalID string }) {
		t.Helper()
		request, err := http.NewRequest(http.MethodPost, n.URL()+"/api/qpaynet"+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		request.Header = http.Header{"Authorization": {"Bearer " + who.token}, "Content-Type": {"application/json"}, "Idempotency-Key": {key}}
		response, answer, err := apiSend(request, body)
		if err != nil {
			t.Fatal(err)
		}
		if named := response.Header.Get(api.HeaderIgnored); response.StatusCode != status || named != ignored || json.Unmarshal(answer, &out) != nil {
			t.Fatalf("%s under %s answers %d %s and ignores %q, want %d and %q", path, key, response.StatusCode, answer, named, status, ignored)
		}
		return out
	}
	deposit := fmt.Sprintf(`{"walletId":%q,"amount":5000,"capture":false}`, wallet)
	made := post(ann, "/deposit", "first", deposit, http.StatusOK, "capture")
	refund := fmt.Sprintf(`{"txId":%q,"reason":"a mistake","notify":false}`, made.TransactionID)
	referenced := fmt.Sprintf(`{"walletId":%q,"amount":700,"paymentRef":"order-1","colour":"red"}`, wallet)
	byReference := post(ann, "/deposit?channel=web", "referenced", referenced, http.StatusOK, "colour, ?channel")
	post(ann, "/wallets", "harmless", `{"name":"second","colour":"red"}`, http.StatusCreated, "colour")
	wish := post(first, "/admin/refund", "refund", refund, http.StatusAccepted, "notify")

	plan, err := operator.Get[admin.UpgradePlan](t.Context(), root, "/admin/v1/cluster/upgrade")
	if err != nil {
		t.Fatal(err)
	}
	const listed = "for them: POST /api/qpaynet/admin/refund with notify; POST /api/qpaynet/deposit with capture, colour, ?channel."
	if !strings.Contains(fmt.Sprint(plan.Attention), listed) {
		t.Errorf("finalize-upgrade does not say %q: %v", listed, plan.Attention)
	}

	finalize(t, n)
	post(ann, "/deposit", "second", deposit, http.StatusBadRequest, "")
	post(ann, "/deposit", "other-reference", strings.Replace(referenced, "order-1", "order-2", 1), http.StatusBadRequest, "")
	post(ann, "/wallets", "harmless-anew", `{"name":"third","colour":"red"}`, http.StatusCreated, "colour")
	if again := post(ann, "/deposit", "first", deposit, http.StatusOK, "capture"); again != made {
		t.Errorf("the retry under its key answers %v, the first request %v", again, made)
	}
	if again := post(ann, "/deposit", "another-key", referenced, http.StatusOK, "colour"); again != byReference {
		t.Errorf("the retry under its reference answers %v, the first request %v", again, byReference)
	}
	post(first, "/admin/refund", "refund", refund, http.StatusAccepted, "notify")
	post(first, "/admin/refund", "another", refund, http.StatusBadRequest, "")
	post(second, "/admin/approvals/"+wish.ApprovalID+"/approve", "approve", "", http.StatusOK, "")
	if left := c.balance(t, ann.token, wallet); left != 700 {
		t.Errorf("after the approved refund the wallet holds %d", left)
	}
}

// Refusing is the default, so a new route cannot forget it. This finds an exception that was given to the wrong route.
func TestNoRouteWithAnAmountOrALimitIgnoresUnknownFields(t *testing.T) {
	t.Parallel()
	movesNothing := []string{
		"POST /api/veilnetx-ledger/entries",    // a note in the hash chain
		"POST /api/v1/user/exchange/calculate", // a quote
	}
	limiting := regexp.MustCompile(`(?i)amount|limit|scope`)
	for _, surface := range declaredSurfaces() {
		for _, area := range surface.Areas {
			for _, route := range area.Routes {
				name := route.Method + " " + area.Prefix + route.Pattern
				if !route.Writes() || route.Spec.Unknown == api.RefuseUnknown || slices.Contains(movesNothing, name) {
					continue
				}
				plan, err := binding.PlanOf(route.In)
				if err != nil {
					t.Fatal(err)
				}
				if route.Rate() == api.RateMoney || slices.ContainsFunc(plan.Names(binding.FromBody), limiting.MatchString) {
					t.Errorf("%s seems to move money or to set a limit, but does not refuse unknown fields", name)
				}
			}
		}
	}
}
