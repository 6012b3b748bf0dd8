package contract

import (
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"coffer/http/api/apitest"
	"coffer/http/api/clock/clocktest"
	"coffer/node"
)

func instant(t *testing.T, text string) time.Time {
	t.Helper()
	at, err := time.Parse(time.RFC3339, text)
	if err != nil {
		t.Fatal(err)
	}
	return at
}

func statusOfGet(t *testing.T, n *node.Node, who apitest.User, path string) int {
	t.Helper()
	request, err := http.NewRequest(http.MethodGet, n.URL()+path, nil)
	if err != nil {
		t.Fatal(err)
	}
	request.Header = who.Header
	response, _, err := apiSend(request, "")
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode
}

// The clock begins years before the system's, so a deadline that followed it would end each call at once.
func TestTheTokensOfEveryAPIExpireByTheClockOfTheNode(t *testing.T) {
	t.Parallel()
	clock := clocktest.At(instant(t, "2021-06-16T12:00:00Z"))
	n := startAPIOn(t, clock, t.TempDir(), nil)
	for _, c := range []struct{ surface, user, path string }{
		{"aevion", "ann", "/api/ztide/me"},
		{"qash", "ann", "/api/v1/user/kyc/status"},
		{"vaultspay", "app", "/be/api/v1/currencies"},
		{"virtuoz", "ann", "/api/v1/wallet/balances"},
		{"mypayverse", "olga", "/api/v1/customers"},
	} {
		who := account(t, n, c.surface, c.user)
		fresh := statusOfGet(t, n, who, c.path)
		clock.Advance(8 * 24 * time.Hour)
		old := statusOfGet(t, n, who, c.path)
		if fresh != http.StatusOK || old != http.StatusUnauthorized {
			t.Errorf("%s: a token gets %d, and eight days later %d", c.surface, fresh, old)
		}
	}
}

func TestARateLimitEndsWithTheMinuteOfTheNode(t *testing.T) {
	t.Parallel()
	clock := clocktest.At(instant(t, "2027-12-31T23:00:00Z"))
	n := startAPIOn(t, clock, t.TempDir(), nil)
	onceAMinute := account(t, n, "ledger", "shop.slow")
	clock.Pause()
	var got []int
	for _, at := range []string{"2027-12-31T23:59:00Z", "2027-12-31T23:59:58Z", "2028-01-01T00:00:01Z"} {
		clock.Set(instant(t, at))
		got = append(got, statusOfGet(t, n, onceAMinute, "/ledger/v1/accounts"))
	}
	if want := []int{http.StatusOK, http.StatusTooManyRequests, http.StatusOK}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

// The ledger is in Berlin, where summer time lasts from 28 March to 31 October 2027.
func TestBookingsAndReportsHaveTheDateOfTheLedgerAcrossSummerTimeAndNewYear(t *testing.T) {
	t.Parallel()
	b := openShopBooksOn(t, clocktest.At(instant(t, "2027-03-27T12:00:00Z")), nil)
	for _, c := range []struct{ at, date string }{
		{"2027-03-27T22:30:00Z", "2027-03-27"},
		{"2027-03-28T22:30:00Z", "2027-03-29"},
		{"2027-10-30T22:30:00Z", "2027-10-31"},
		{"2027-10-31T22:30:00Z", "2027-10-31"},
		{"2027-12-31T22:30:00Z", "2027-12-31"},
		{"2027-12-31T23:30:00Z", "2028-01-01"},
	} {
		b.clock.Set(instant(t, c.at))
		booked := must[struct{ Date string }](t, b.client, "POST", "/transactions", b.key, `{"postings":[{"debit":"bank","credit":"ann","amount":1}]}`)
		sheet := must[struct{ From, Date string }](t, b.client, "GET", "/balance-sheet", b.key, "")
		got := []string{booked.Date, sheet.Date, sheet.From}
		if want := []string{c.date, c.date, c.date[:4] + "-01-01"}; !slices.Equal(got, want) {
			t.Errorf("at %s: got %v, want %v", c.at, got, want)
		}
	}
}

// Berlin has 02:30 twice on that day.
func TestTheLeaderEndsAHoldAtItsInstantWhenAnHourRepeats(t *testing.T) {
	t.Parallel()
	b := openShopBooksOn(t, clocktest.At(instant(t, "2027-10-30T12:00:00Z")), nil)
	const first, second = "2027-10-31T02:30:00+02:00", "2027-10-31T02:30:00+01:00"
	for end, amount := range map[string]int{first: 300, second: 700} {
		must[any](t, b.client, "POST", "/holds", b.key, fmt.Sprintf(`{"debit":"ann","credit":"sales","amount":%d,"expiresAt":%q}`, amount, end))
	}
	b.clock.Set(instant(t, first))
	eventually(t, "only the first hold has ended", func() bool { return b.available() == 300 })
	b.clock.Set(instant(t, second))
	eventually(t, "both have ended", func() bool { return b.available() == 1000 })
}
