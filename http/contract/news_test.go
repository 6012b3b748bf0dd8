package contract

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"coffer/http/api/clock/clocktest"
)

func TestWhatIsUnreadComesByMail(t *testing.T) {
	t.Parallel()
	clock := &clocktest.Clock{}
	n := startAPIOn(t, clock, t.TempDir(), nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	ann := signUp(t, n, "ann")
	purse := openWallet(t, c, ann.token, "purse")
	for range 2 {
		must[any](t, c, "POST", "/api/qpaynet/deposit", ann.token, fmt.Sprintf(`{"walletId":%q,"amount":1050}`, purse))
	}
	clock.Advance(time.Hour)
	eventually(t, "a mail tells of both deposits", func() bool {
		r, err := c.do("GET", "/dev/mail", "", "", nil)
		if err != nil {
			t.Fatal(err)
		}
		return strings.Count(string(r.body), "10.50 KZT is in your wallet.") >= 2
	})
}
