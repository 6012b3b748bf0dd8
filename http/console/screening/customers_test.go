package screening_test

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"testing"

	"coffer/http/admin"
	"coffer/http/console/consoletest"
)

func TestTheListOfScreenedCustomersHasEachPartyOnceOverSeveralPages(t *testing.T) {
	const parties, workers = 520, 20
	b := openBank(t)
	shop := consoletest.CreateLedger(b.Bank, "shop")
	shop.Opens("liability", "EUR", "customers:known", "customers:unknown")
	shop.Opens("asset", "EUR", "bank")
	var made struct{ Key string }
	if err := b.Operator.Call(t.Context(), http.MethodPost, "/admin/v1/ledgers/shop/keys", object{"scopes": []string{"screening"}}, &made); err != nil {
		t.Fatal(err)
	}
	shop.Key.Token = made.Key
	var naming sync.WaitGroup
	for worker := range workers {
		naming.Go(func() {
			for n := worker; n < parties; n += workers {
				shop.Send(http.MethodPut, shop.Key, fmt.Sprintf("/ledger/v1/parties/p%d", n), object{"type": "person", "name": "Ann Example"})
			}
		})
	}
	naming.Wait()
	shop.Send(http.MethodPut, shop.Key, "/ledger/v1/parties/p0", object{"type": "person", "name": "Ann Example", "accounts": []string{"customers:known"}})

	rows := map[string]int{}
	err := b.Operator.EachScreenedCustomer(t.Context(), func(c *admin.ScreenedCustomer) error {
		rows[cmp.Or(c.Party, c.Account, string(c.ID))]++
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for n := range parties {
		if count := rows[fmt.Sprintf("p%d", n)]; count != 1 {
			t.Errorf("the party p%d is listed %d times", n, count)
		}
	}
	if got := []int{rows["customers:unknown"], rows["customers:known"], rows["bank"]}; !slices.Equal(got, []int{1, 0, 0}) {
		t.Errorf("the liabilities without and with a party, and the asset, are listed %v times", got)
	}
	if rows[b.Ann.ID] != 1 {
		t.Errorf("AEVION's customer is listed %d times", rows[b.Ann.ID])
	}
}
