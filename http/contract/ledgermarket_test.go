package contract

import (
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	ledgerclient "coffer/http/ledger/client"
)

func TestRefundsThatRaceNeverExceedTheirCapture(t *testing.T) {
	t.Parallel()
	b := openShopBooks(t)
	hold := must[struct{ ID string }](t, b.client, "POST", "/holds", b.key, `{"debit":"ann","credit":"sales","amount":100}`).ID
	capture := must[struct{ TransactionID string }](t, b.client, "POST", "/holds/"+hold+"/capture", b.key, `{}`).TransactionID
	var booked, refused atomic.Int64
	var racers sync.WaitGroup
	for i := range 20 {
		racers.Go(func() {
			body := fmt.Sprintf(`{"reference":"refund-%d","postings":[{"debit":"sales","credit":"ann","amount":30}]}`, i)
			r, err := b.do("POST", "/transactions/"+capture+"/reverse", b.key, "", []byte(body))
			if err == nil && r.status == http.StatusCreated {
				booked.Add(1)
			} else if err == nil && r.status == http.StatusConflict && strings.Contains(string(r.body), `"remaining":10`) {
				refused.Add(1)
			}
		})
	}
	racers.Wait()
	if booked.Load() != 3 || refused.Load() != 17 {
		t.Errorf("%d refunds are booked, and %d are refused", booked.Load(), refused.Load())
	}
	b.responds(b.key, "POST /transactions/"+capture+"/reverse", `{}`, http.StatusCreated, `"amount":10}`)
	b.responds(b.key, "GET /accounts/ann", "", http.StatusOK, `"balance":1000`)
	changes, err := b.do("GET", "/changes", b.key, "", nil)
	if count := strings.Count(string(changes.body), `"reverses":"`+capture); err != nil || count != 4 {
		t.Errorf("the changes have %d refunds: %v", count, err)
	}
}

func TestOnlyTheWebhooksOfLedgersReachAListedHost(t *testing.T) {
	t.Parallel()
	shop := newReceiver(t)
	b := openShopBooksWith(t, map[string]string{"AEVION_WEBHOOK_ALLOW_PRIVATE": "0", "COFFER_LEDGER_WEBHOOK_ALLOW": "backend.internal, 127.0.0.1"})
	b.responds(b.key, "POST /webhooks", `{"url":"http://127.0.0.2:9/events"}`, http.StatusBadRequest, "COFFER_LEDGER_WEBHOOK_ALLOW")
	b.responds(b.key, "POST /webhooks", `{"url":"`+shop.URL+`/ok"}`, http.StatusCreated, "whsec_")
	b.topUp()
	eventually(t, "the event arrives", func() bool { return len(shop.at("/ok")) == 1 })

	aevion := newClient(b.node.URL())
	defer aevion.close()
	token := must[struct{ Token string }](t, aevion, "POST", "/api/auth/register", "", `{"email":"ann@example.org","password":"a long enough password","name":"Ann"}`).Token
	hook := must[struct{ ID string }](t, aevion, "POST", "/api/qpaynet/webhook-subs", token, `{"url":"`+shop.URL+`/customer"}`).ID
	must[any](t, aevion, "POST", "/api/qpaynet/webhook-subs/"+hook+"/test", token, "")
	eventually(t, "the customer's webhook is refused", func() bool {
		deliveries := must[struct{ Items []struct{ LastError string } }](t, aevion, "GET", "/api/qpaynet/webhook-subs/"+hook+"/deliveries", token, "")
		return len(deliveries.Items) == 1 && deliveries.Items[0].LastError == "address not allowed"
	})
}

func TestTheGoClientOrdersAPayoutWithAFeeAndReadsAnOldBalance(t *testing.T) {
	t.Parallel()
	b := openBoundBooks(t)
	c := b.through(nil, 0)
	order := payoutTo("Ann Example", 300)
	order.Fee = ledgerclient.Fee{Credit: "sales", Amount: 5}
	order.Metadata = ledgerclient.PairsOf(map[string]string{"week": "1"})
	ordered, err := c.OrderPayout(t.Context(), order)
	if err != nil || ordered.NewPayout != order || ordered.Metadata.Map()["week"] != "1" {
		t.Fatalf("the payout is %+v: %v", ordered, err)
	}
	b.clock.Advance(time.Second)
	b.outside.must("batch", outsideWish{})
	b.state()
	settled, errPayout := c.Payout(t.Context(), ordered.ID)
	fee, errFee := c.Transaction(t.Context(), settled.FeeTransactionID)
	if errPayout != nil || errFee != nil || fee.PayoutID != ordered.ID {
		t.Fatalf("the fee's transaction is %+v: %v, %v", fee, errPayout, errFee)
	}
	before, err := c.BalanceAt(t.Context(), order.Debit, ordered.CreatedAt)
	if err != nil || before != fee.Balances[order.Debit]+305 {
		t.Errorf("the balance was %d, and is %d: %v", before, fee.Balances[order.Debit], err)
	}
}
