package contract

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestKeysAndSubscriptionsComeWholeOrInPages(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	shop := signUp(t, n, "shop")
	type row struct{ ID string }
	type page struct {
		Keys, Subscriptions []row
		NextCursor          string
	}
	for path, body := range map[string]string{
		"/api/qpaynet/merchant/keys": fmt.Sprintf(`{"walletId":%q}`, openWallet(t, c, shop.token, "till")),
		"/api/qpaynet/webhook-subs":  `{"url":"https://shop.invalid/","events":["kyc.rejected"]}`,
	} {
		read := func(query string) ([]row, string) {
			p := must[page](t, c, "GET", path+query, shop.token, "")
			return append(p.Keys, p.Subscriptions...), p.NextCursor
		}
		for range 3 {
			must[any](t, c, "POST", path, shop.token, body)
		}
		whole, afterWhole := read("")
		first, afterFirst := read("?limit=2")
		second, afterSecond := read("?limit=2&cursor=" + afterFirst)
		if len(whole) != 3 || len(first) != 2 || afterWhole != "" || afterSecond != "" {
			t.Errorf("%s lists %v and then %q, or %v, %v and then %q", path, whole, afterWhole, first, second, afterSecond)
		}
		if diff := cmp.Diff(whole, append(first, second...)); diff != "" {
			t.Errorf("the pages of %s are not the whole list:\n%s", path, diff)
		}
	}
}
