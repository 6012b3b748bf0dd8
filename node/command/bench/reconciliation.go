//go:build measure

package bench

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"
)

// reconciliation compares the page for reconciling on a large ledger with the same on a hundredth of it. The default of
// --transfers gives 200,000 accounts and 1,000 waiting lines. Target: at most twice as long.
var reconciliation = benchmark{id: "reconciliation", verb: "ledger", empty: true, measure: measureReconciliation}

func measureReconciliation(ctx context.Context, b *bank) ([]figure, error) {
	const name = "treasury"
	key, errLedger := b.bindLedger(ctx, name)
	s, errScreen := b.nodes[0].signIn(ctx)
	if err := errors.Join(errLedger, errScreen); err != nil {
		return nil, err
	}
	var figures []figure
	opened := 0
	for _, divisor := range []int{100, 1} {
		accounts, lines := int(b.Transfers/50)/divisor, max(1, int(b.Transfers/10_000)/divisor)
		errAccounts := b.each(ctx, accounts-opened, func(c *client, i int) error {
			account := object{"name": fmt.Sprint("customers:", opened+i), "type": "liability", "currency": "EUR"}
			return c.call("POST", "/ledger/v1/accounts", key, account, new(any))
		})
		opened = accounts
		errLines := b.linesOf(name, "EUR")(ctx, lines)
		took, errPage := s.timeReconciliation(name)
		if err := errors.Join(errAccounts, errLines, errPage); err != nil {
			return nil, err
		}
		figures = append(figures, figure{what: fmt.Sprintf("  with %d accounts and %d lines", accounts, lines), value: millis(took), unit: "ms"})
	}
	ratio := figure{what: "time of the page, large ledger to small", value: figures[1].value / figures[0].value, atMost: 2}
	return append([]figure{ratio}, figures...), nil
}

// timeReconciliation returns the median of many requests.
func (s *screen) timeReconciliation(ledger string) (time.Duration, error) {
	times := make([]time.Duration, 300)
	for i := range times {
		began := time.Now()
		page, err := s.get("/console/reconcile?of=" + ledger)
		times[i] = time.Since(began)
		if !bytes.Contains(page, []byte(`name="account"`)) {
			return 0, errors.Join(err, errors.New("the page has no form for booking a line"))
		}
	}
	slices.Sort(times)
	return percentile(times, 50), nil
}
