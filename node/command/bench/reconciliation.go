//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// reconciliation compares the page for reconciling on a large ledger with the same on a hundredth of it. The default of
// --transfers gives 200,000 accounts and 1,000 waiting lines. Target: at most twice as long.
var reconciliation = benchmark{id: "reconciliation", verb: "ledger", empty: true, measure: measureReconciliation}

// linesOfPage is how many lines the page lists. The small ledger has as many, so that both pages are equally long.
const linesOfPage = 50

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
		accounts, lines := int(b.Transfers/50)/divisor, max(linesOfPage, int(b.Transfers/10_000)/divisor)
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
	return s.median(timedPage{path: "/console/reconcile?of=" + ledger, shows: "Unmatched lines"}, 300)
}
