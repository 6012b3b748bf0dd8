package contract

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"coffer/http/api/clock/clocktest"
	"coffer/node"
)

// shopBooks is a ledger in which the customer ann has 1,000.
type shopBooks struct {
	*client
	t       *testing.T
	node    *node.Node
	key     string
	dataDir string
	clock   *clocktest.Clock
}

func openShopBooks(t *testing.T) shopBooks { return openShopBooksWith(t, nil) }

func openShopBooksWith(t *testing.T, environment map[string]string) shopBooks {
	return openShopBooksOn(t, &clocktest.Clock{}, environment)
}

func openShopBooksOn(t *testing.T, clock *clocktest.Clock, environment map[string]string) shopBooks {
	dir := t.TempDir()
	n := startAPIOn(t, clock, dir, environment)
	b := shopBooks{newClient(n.URL() + "/ledger/v1"), t, n, ledgerKey(t, n, "shop"), dir, clock}
	t.Cleanup(b.close)
	for name, kind := range map[string]string{"bank": "asset", "ann": "liability", "sales": "revenue"} {
		must[any](t, b.client, "POST", "/accounts", b.key, fmt.Sprintf(`{"name":%q,"type":%q,"currency":"EUR"}`, name, kind))
	}
	must[any](t, b.client, "POST", "/transactions", b.key, `{"postings":[{"debit":"bank","credit":"ann","amount":1000}]}`)
	return b
}

func (b shopBooks) available() int64 {
	return must[struct{ Available int64 }](b.t, b.client, "GET", "/accounts/ann", b.key, "").Available
}

// race lets 64 clients post at once. It counts answers by status and code, and the transactions that they name.
func (b shopBooks) race(request func(client int) (path, body string)) (answers map[string]int, named int) {
	var mu sync.Mutex
	var clients sync.WaitGroup
	answers, ids := map[string]int{}, map[string]bool{}
	for i := range 64 {
		clients.Go(func() {
			path, body := request(i)
			r, err := b.do("POST", path, b.key, "", []byte(body))
			var got struct{ ID, Code string }
			if err != nil || json.Unmarshal(r.body, &got) != nil {
				b.t.Errorf("%s answers %s: %v", path, r.body, err)
			}
			mu.Lock()
			defer mu.Unlock()
			if answers[strings.TrimSpace(fmt.Sprint(r.status, " ", got.Code))]++; got.ID != "" {
				ids[got.ID] = true
			}
		})
	}
	clients.Wait()
	return answers, len(ids)
}

func TestSixtyFourClientsRaceForOneBalance(t *testing.T) {
	t.Parallel()
	b := openShopBooks(t)
	answers, named := b.race(func(client int) (string, string) {
		const posting = `{"debit":"ann","credit":"sales","amount":30}`
		if client%2 == 0 {
			return "/holds", posting
		}
		return "/transactions", `{"postings":[` + posting + `]}`
	})
	if left := b.available(); !maps.Equal(answers, map[string]int{"201": 33, "409 insufficient_funds": 31}) || named != 33 || left != 10 {
		t.Errorf("the answers %v name %d objects and leave %d", answers, named, left)
	}
	checkHealth(t, b.node)
}

// Half of the clients mean another payment, so whichever comes first, the other half is refused.
func TestSixtyFourClientsRaceForOneReference(t *testing.T) {
	t.Parallel()
	b := openShopBooks(t)
	answers, named := b.race(func(client int) (string, string) {
		return "/transactions", fmt.Sprintf(`{"reference":"order-17","description":"%d","postings":[{"debit":"ann","credit":"sales","amount":30}]}`, client%2)
	})
	if left := b.available(); !maps.Equal(answers, map[string]int{"201": 1, "200": 31, "409 reference_conflict": 32}) || named != 1 || left != 970 {
		t.Errorf("the answers %v name %d transactions and leave %d", answers, named, left)
	}
	checkHealth(t, b.node)
}

// verifiesAsStandardWebhook checks a delivery as the specification tells receivers to.
func verifiesAsStandardWebhook(got received, secret string) bool {
	encoded, prefixed := strings.CutPrefix(secret, "whsec_")
	key, errKey := base64.StdEncoding.DecodeString(encoded)
	timestamp := got.header.Get("webhook-timestamp")
	seconds, errTime := strconv.ParseInt(timestamp, 10, 64)
	if !prefixed || errKey != nil || len(key) < 24 || len(key) > 64 || errTime != nil || clocktest.Now().Sub(time.Unix(seconds, 0)).Abs() > 5*time.Minute {
		return false
	}
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(got.header.Get("webhook-id") + "." + timestamp + "." + got.raw))
	return slices.Contains(strings.Fields(got.header.Get("webhook-signature")), "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)))
}

// A hold that expires frees its money, and the ledger's own webhook alone hears of it, in the words of the list of events.
func TestAnExpiredHoldIsToldAsAStandardWebhook(t *testing.T) {
	t.Parallel()
	b, shop := openShopBooks(t), newReceiver(t)
	subscribe := func(key, path string) string {
		return must[struct{ Secret string }](t, b.client, "POST", "/webhooks", key, `{"url":"`+shop.URL+path+`"}`).Secret
	}
	secret, otherSecret := subscribe(b.key, "/shop"), subscribe(ledgerKey(t, b.node, "rival"), "/rival")
	const life = 4 * time.Minute // within the age that a receiver allows a signature
	end := b.clock.Now().Add(life)
	must[any](t, b.client, "POST", "/holds", b.key, fmt.Sprintf(`{"debit":"ann","credit":"sales","amount":1000,"expiresAt":%q}`, end.Format(time.RFC3339Nano)))
	b.clock.Set(end)
	must[any](t, b.client, "POST", "/transactions", b.key, `{"description":"Top-up","postings":[{"debit":"bank","credit":"ann","amount":5}]}`)
	eventually(t, "the shop hears", func() bool { return len(shop.at("/shop")) >= 3 })

	events := must[struct{ Items []json.RawMessage }](t, b.client, "GET", "/events", b.key, "").Items
	var types []string
	for _, got := range shop.at("/shop") {
		types = append(types, got.Type)
		if !verifiesAsStandardWebhook(got, secret) || verifiesAsStandardWebhook(got, otherSecret) || got.header.Get("webhook-id") != got.ID {
			t.Errorf("%v does not sign %s", got.header, got.raw)
		}
		if !slices.ContainsFunc(events, func(listed json.RawMessage) bool { return string(listed) == got.raw }) {
			t.Errorf("%s is not among the events %s", got.raw, events)
		}
	}
	equalLists(t, "types", []string{"hold.created", "hold.expired", "transaction.created"}, types)
	expired := must[struct{ Items []struct{ ID string } }](t, b.client, "GET", "/holds?status=expired", b.key, "").Items
	if left := b.available(); left != 1005 || len(expired) != 1 || len(shop.at("/rival")) > 0 {
		t.Fatalf("ann has %d, the expired holds are %v, and the rival hears %v", left, expired, shop.at("/rival"))
	}
	if r, err := b.do("POST", "/holds/"+expired[0].ID+"/capture", b.key, "", nil); err != nil || !strings.Contains(string(r.body), `"hold_ended"`) {
		t.Errorf("a late capture answers %s: %v", r.body, err)
	}
}
