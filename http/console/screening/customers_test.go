package screening_test

import (
	"cmp"
	"fmt"
	"net/http"
	"sync"
	"testing"

	"coffer/http/admin"
	"coffer/http/console/consoletest"
)

func TestTheListOfScreenedCustomersHasEachPartyOnceOverSeveralPages(t *testing.T) {
	const parties, workers = 520, 20
	b := openBank(t)
	shop := consoletest.CreateLedger(b.Bank, "shop")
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

	rows := map[string]int{}
	err := b.Operator.EachScreenedCustomer(t.Context(), func(c *admin.ScreenedCustomer) error {
		rows[cmp.Or(c.Party, string(c.ID))]++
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
	if rows[b.Ann.ID] != 1 {
		t.Errorf("AEVION's customer is listed %d times", rows[b.Ann.ID])
	}
}
