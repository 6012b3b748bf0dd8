package contract

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/ledger/book"
	"coffer/fsm/product/aevion/donation"
	coffer "coffer/http"
	"coffer/http/api"
)

// Whoever pays in or out over a rail hears of each step, and of each new balance.
func TestMoneyOverARailIsTold(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	admin, ann := signUp(t, n, "admin"), signUp(t, n, "ann")
	purse := openWallet(t, c, ann.token, "purse")
	checkout := must[struct{ ID string }](t, c, "POST", "/api/qpaynet/deposit/checkout", ann.token, fmt.Sprintf(`{"walletId":%q,"amountKzt":10000}`, purse)).ID
	paid := must[struct{ TransactionID string }](t, c, "POST", "/api/qpaynet/deposit/confirm-stub", ann.token, fmt.Sprintf(`{"id":%q}`, checkout)).TransactionID
	must[any](t, c, "POST", "/api/qpaynet/admin/refund", admin.token, fmt.Sprintf(`{"txId":%q,"amountKzt":4000,"reason":"paid twice"}`, paid))
	for _, end := range [][2]string{{"mark-paid", "{}"}, {"reject", `{"reason":"no such number"}`}} {
		payout := must[struct{ ID string }](t, c, "POST", "/api/qpaynet/payouts", ann.token,
			fmt.Sprintf(`{"walletId":%q,"amountKzt":1000,"method":"kaspi","destination":"+77011234567"}`, purse)).ID
		must[any](t, c, "POST", "/api/qpaynet/admin/payouts/"+payout+"/approve", admin.token, "")
		must[any](t, c, "POST", "/api/qpaynet/admin/payouts/"+payout+"/"+end[0], admin.token, end[1])
	}
	var heard []string
	left := regexp.MustCompile(`"balanceKzt":\d+`)
	told(t, n, func(m api.Message, data []byte) { heard = append(heard, m.Type+string(left.Find(data))) })
	want := []string{
		"deposit.completed", `balance.updated"balanceKzt":10000`, "refund.issued", `balance.updated"balanceKzt":6000`,
		"payout.requested", `balance.updated"balanceKzt":4999`, "payout.approved", "payout.paid",
		"payout.requested", `balance.updated"balanceKzt":3998`, "payout.approved", "payout.rejected", `balance.updated"balanceKzt":4999`,
	}
	if !slices.Equal(heard, want) {
		t.Errorf("heard\n%s\nwant\n%s", strings.Join(heard, "\n"), strings.Join(want, "\n"))
	}
}

// silent are the events without a teller. Nobody outside hears of them, except for the balances that they change.
var silent = []string{
	donation.DisbursedEvent, "ledger.appended", "ledger.chain_verified", "matching_pool.opened", "payment.unmatched", "reputation.scored",
	"wallet.opened", "wallet.passed_on",
}

// The golden rows hold an event of each command there is: each kind has a teller, or
// somebody has decided that it is silent.
func TestEveryEventIsToldOrSilent(t *testing.T) {
	rows, err := os.ReadFile(filepath.Join("..", "..", "testdata", "wire", "rows.txt"))
	if err != nil {
		t.Fatal(err)
	}
	emitted := map[string]bool{book.Published: true} // Only versions before 5 emit it, which package webhook tests.
	for _, row := range regexp.MustCompile(`(?m)^outbox\.(?:events|published) \w+ = \{1: "\w+", 2: "([^"]+)"`).FindAllSubmatch(rows, -1) {
		emitted[string(row[1])] = true
	}
	tellers := map[string]bool{}
	for _, surface := range coffer.Surfaces(api.Services{Secret: anySecret}) {
		for _, area := range surface.Areas {
			for kind := range area.Tellers {
				tellers[kind] = true
				if !emitted[kind] {
					t.Errorf("%s tells of %s, which no golden row shows", area.Name, kind)
				}
			}
		}
	}
	for kind := range emitted {
		if tellers[kind] == slices.Contains(silent, kind) {
			t.Errorf("%s has a teller: %t; it has to have one or be silent", kind, tellers[kind])
		}
	}
	for _, kind := range silent {
		if !emitted[kind] {
			t.Errorf("%s is silent, and nothing emits it", kind)
		}
	}
}
