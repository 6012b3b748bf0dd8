package clearing

import (
	"fmt"

	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/store"
)

// posted adds up the lines of a record, as its account sees them.
func posted(r store.Reader, t *account.Transaction) (sum ledger.Amount) {
	for l := range t.Lines(r) {
		sum += l.Amount
	}
	return sum
}

func paymentsAddUp(v *store.View) error {
	for _, t := range account.EveryTransaction(v) {
		c := &t.Card
		if t.Type != account.Purchase && t.Type != account.Withdrawal || c.Asked.Billed == 0 {
			continue
		}
		if holds := Stage(c.Stage).holds(); holds != (t.Held > 0) || holds && (t.Held < c.Open.Billed || t.DueAt == 0) {
			return fmt.Errorf("payment %d of stage %d holds %d for %d", t.Number, c.Stage, t.Held, c.Open.Billed)
		}
		if said, sum := c.Captured.Billed+c.Charged.Total(), -posted(v, &t); said != sum {
			return fmt.Errorf("payment %d has cost %d, its lines say %d", t.Number, said, sum)
		}
	}
	return nil
}

func disputesAddUp(v *store.View) error {
	for _, d := range disputes.Scan(v, store.All{}, nil) {
		var want ledger.Amount
		if d.Status.favoursHolder() {
			want = d.Amount
		}
		credit, _ := account.TransactionOf(v, d.Tenant, d.Credit)
		if sum := posted(v, &credit); sum != want {
			return fmt.Errorf("dispute %d of %d is %s and has credited %d", d.Number, d.Amount, d.Status, sum)
		}
	}
	return nil
}
