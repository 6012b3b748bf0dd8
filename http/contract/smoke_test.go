package contract

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"coffer/node"
	"coffer/node/command/probe"
)

// smoke runs the smoke test of some modules with the lines of an accounts file, and returns what it prints.
func smoke(t *testing.T, n *node.Node, accounts string, modules ...string) (printed string, passed bool) {
	t.Helper()
	lent, err := probe.ReadAccounts(strings.NewReader(accounts))
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	report, err := (&probe.Smoke{Base: n.URL(), Modules: modules, Accounts: lent, Out: &out}).Run(t.Context())
	if err != nil {
		t.Fatalf("%v\n%s", err, out.String())
	}
	return out.String(), report.OK
}

func wantLines(t *testing.T, printed string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(printed, part) {
			t.Errorf("%q is missing in\n%s", part, printed)
		}
	}
}

func TestSmokeMakesEveryStepOfAEVIONWithAllCredentials(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	admin := must[struct{ Token string }](t, c, "POST", "/api/auth/register", "", `{"email":"admin@example.org","password":"correct horse"}`)
	var deliveries atomic.Int64
	shop := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { deliveries.Add(1) }))
	t.Cleanup(shop.Close)

	printed, passed := smoke(t, n, fmt.Sprintf("admin admin@example.org correct horse\nqpaynet %s\nztide %s\n", shop.URL, apiServiceKey), "aevion")
	if !passed || strings.Contains(printed, "skipped") || deliveries.Load() != 1 {
		t.Errorf("it passes: %t, with %d deliveries, and prints\n%s", passed, deliveries.Load(), printed)
	}
	wantLines(t, printed, "see that the payment request is paid\n", "admin: reject the payout\n", "see that the test event is delivered\n",
		"admin: reconcile the books\n", "with the service key as a dry run\n", "admin: refund the donation\n")
	queue := must[struct{ Payouts []any }](t, c, "GET", "/api/qpaynet/admin/payouts?status=requested", admin.Token, "")
	if len(queue.Payouts) > 0 {
		t.Errorf("these payouts are left for the staff: %v", queue.Payouts)
	}
}

func TestSmokeSkipsAStepThatLacksItsCredential(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	for accounts, reason := range map[string]string{
		"":                                 "it needs a test user for the role admin",
		"admin nobody@example.org guessed": "the test user for the role admin cannot sign in",
	} {
		printed, passed := smoke(t, n, accounts, "qpaynet", "ztide")
		if !passed || strings.Contains(printed, "request a payout") {
			t.Errorf("it passes: %t, and prints\n%s", passed, printed)
		}
		wantLines(t, printed, "reconcile the books: skipped, because "+reason, "qpaynet WEBHOOK_URL\n", "ztide SERVICE_KEY\n")
	}
}

func TestSmokeFailsOnAWrongServiceKeyWithoutShowingIt(t *testing.T) {
	t.Parallel()
	const key = "another-service-key-of-32-characters"
	printed, passed := smoke(t, startAPI(t, nil), "ztide "+key, "ztide")
	if passed || strings.Contains(printed, key) {
		t.Errorf("it passes: %t, and prints\n%s", passed, printed)
	}
	wantLines(t, printed, "with the service key as a dry run: FAILED, answered 403")
}

func TestSmokeEndsItsSubscriptionIfTheReceiverRefuses(t *testing.T) {
	t.Parallel()
	shop := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(shop.Close)
	printed, passed := smoke(t, startAPI(t, nil), "qpaynet "+shop.URL, "qpaynet")
	if passed {
		t.Errorf("it passes, and prints\n%s", printed)
	}
	wantLines(t, printed, "see that the test event is delivered: FAILED", "end your receiver's subscription\n")
}
