//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// busyReconciliation compares the page for reconciling on a bank account with many matched transactions with the same on
// a hundredth of them. The default of --transfers gives 100,000. Target: at most twice as long.
var busyReconciliation = benchmark{id: "busy-reconciliation", verb: "ledger", empty: true, measure: measureBusyReconciliation}

const (
	busyLedger       = "treasury"
	linesOfStatement = 50
	statementsOfDay  = 4
)

// busyAccount is a bank account whose program posts each deposit before the statement has it.
type busyAccount struct {
	*bank
	key        string
	statements int       // that are imported
	firstDay   time.Time // from which the large account's statements lead up to today
}

func measureBusyReconciliation(ctx context.Context, b *bank) ([]figure, error) {
	key, errLedger := b.bindLedger(ctx, busyLedger)
	s, errScreen := b.nodes[0].signIn(ctx)
	if err := errors.Join(errLedger, errScreen); err != nil {
		return nil, err
	}
	all := max(1, int(b.Transfers/100)/linesOfStatement)
	a := busyAccount{bank: b, key: key, firstDay: time.Now().UTC().AddDate(0, 0, -1-all/statementsOfDay)}
	if err := b.linesOf(busyLedger, "EUR")(ctx, 1); err != nil {
		return nil, err
	}
	var figures []figure
	for _, statements := range []int{max(1, all/100), all} {
		errMatch := a.matchUpTo(ctx, statements)
		errFlush := b.nodes[0].flushed(ctx) // Writing the import to the disk would slow the page for a second.
		took, errPage := s.timeReconciliation(busyLedger)
		if err := errors.Join(errMatch, errFlush, errPage); err != nil {
			return nil, err
		}
		figures = append(figures, figure{what: fmt.Sprintf("  with %d matched transactions", statements*linesOfStatement), value: millis(took), unit: "ms"})
	}
	ratio := figure{what: "time of the page, busy account to quiet one", value: figures[1].value / figures[0].value, atMost: 2}
	return append([]figure{ratio}, figures...), nil
}

// matchUpTo posts and imports until the account has so many statements. All transactions are dated today and have the
// amount of the waiting line, so none is too old or too different to be compared with it.
func (a *busyAccount) matchUpTo(ctx context.Context, statements int) error {
	const cents = 1_000 // as in linesOf
	first := a.statements
	err := a.each(ctx, statements-first, func(c *client, i int) error {
		var rows []object
		for line := range linesOfStatement {
			rows = append(rows, object{"reference": fmt.Sprint("B", first+i, "X", line), "postings": []object{{"debit": "bank", "credit": "suppliers", "amount": cents}}})
		}
		return c.call("POST", "/ledger/v1/transactions/batch", a.key, object{"atomic": true, "transactions": rows}, new(any))
	})
	if err != nil || statements == first {
		return err
	}
	var text strings.Builder
	for ; a.statements < statements; a.statements++ {
		day, opening := a.firstDay.AddDate(0, 0, a.statements/statementsOfDay).Format("060102"), a.statements*linesOfStatement*cents/100
		fmt.Fprintf(&text, ":20:S\n:25:DE89370400440532013000\n:28C:%d\n:60F:C%sEUR%d,\n", a.statements+1, day, opening)
		for line := range linesOfStatement {
			fmt.Fprintf(&text, ":61:%sC%d,NTRFNONREF//B%dX%d\n:86:Thank you\n", day, cents/100, a.statements, line)
		}
		fmt.Fprintf(&text, ":62F:C%sEUR%d,\n-\n", day, opening+linesOfStatement*cents/100)
	}
	file := filepath.Join(a.dir, "statements.sta")
	if err := os.WriteFile(file, []byte(text.String()), 0o600); err != nil {
		return err
	}
	out, err := a.execute(ctx, "payment", "import", file, "--tenant", busyLedger, "--data-dir", a.nodes[0].dir)
	if want := fmt.Sprint((statements-first)*linesOfStatement, " new"); err == nil && !strings.HasPrefix(string(out), want) {
		return fmt.Errorf("the import should match all its lines, and says: %.300s", out)
	}
	return err
}
