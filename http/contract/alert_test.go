package contract

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/node"
)

// alerted starts a node whose operator hears of what needs a person.
func alerted(t *testing.T) (n *node.Node, hears func(text string)) {
	t.Helper()
	heard := make(chan string, 10)
	operator := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		heard <- string(body)
	}))
	t.Cleanup(operator.Close)
	return startAPI(t, map[string]string{"QPAYNET_ALERT_URL": operator.URL}), func(text string) {
		t.Helper()
		select {
		case got := <-heard:
			if want := `{"text":"Coffer: ` + text + `"}`; got != want {
				t.Errorf("the operator hears %s, want %s", got, want)
			}
		case <-time.After(patience):
			t.Fatalf("the operator does not hear that %s", text)
		}
	}
}

// A wallet below zero makes reconcile say no; whoever should look is told at once.
func TestABalanceBelowZeroIsAnAlert(t *testing.T) {
	t.Parallel()
	n, hears := alerted(t)
	client := newClient(n.URL())
	t.Cleanup(client.close)
	admin, ann, bob := signUp(t, n, "admin"), signUp(t, n, "ann"), signUp(t, n, "bob")
	purse, other := openWallet(t, client, ann.token, "purse"), openWallet(t, client, bob.token, "purse")
	paid := must[struct{ TransactionID string }](t, client, "POST", "/api/qpaynet/deposit", ann.token, fmt.Sprintf(`{"walletId":%q,"amount":1000}`, purse))
	must[any](t, client, "POST", "/api/qpaynet/transfer", ann.token, fmt.Sprintf(`{"fromWalletId":%q,"toWalletId":%q,"amount":900}`, purse, other))
	stream := listen(t, n, admin.token, "")
	stream.hears("hello")
	must[any](t, client, "POST", "/api/qpaynet/admin/refund", admin.token, fmt.Sprintf(`{"txId":%q,"reason":"called back","force":true}`, paid.TransactionID))
	hears("wallets below zero: 1")
	for _, s := range []*apiStream{stream, listen(t, n, admin.token, "")} { // who comes later hears of it, too
		kind, data := s.next()
		for kind == "hello" {
			kind, data = s.next()
		}
		if kind != "drift_alert" || data != `{"reasons":["wallets below zero: 1"]}` {
			t.Errorf("the stream brings %q %s", kind, data)
		}
	}
}

func TestTheOperatorHearsOnceOfAnAlarm(t *testing.T) {
	t.Parallel()
	n, hears := alerted(t)
	for _, about := range []string{"another", "a third"} { // the second look finds the first one again
		if _, err := fsm.RaiseAlarm.Submit(askedBy(t, fsm.Actor{Kind: fsm.Node, ID: "test"}), n, fsm.AlarmChange{Kind: fsm.NoSpace, Node: about, Reason: "test"}); err != nil {
			t.Fatal(err)
		}
		hears("alarm " + fsm.NoSpace + " about " + about + ": test")
	}
}
