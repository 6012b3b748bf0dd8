//go:build measure

package bench

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"time"

	"coffer/http/service/bank/banklink/double"
)

// linkedBooks is a ledger with a link to a simulated bank, at which it will have so many lines today.
type linkedBooks struct {
	*books
	customers  []string
	references []string // of the customers
	gateway    double.Gateway
	lines      int
	stray      int64 // the sum of the credits that name nobody
}

func (b *bank) linkedBooks(ctx context.Context, lines int) (*linkedBooks, error) {
	const iban = "DE89370400440532013000"
	today := time.Now().UTC()
	funded, customers, err := b.fundedBooks(ctx, today.AddDate(0, 0, -1).Format(time.DateOnly))
	dir, errDir := filepath.Abs(b.dir)
	if err := cmp.Or(err, errDir); err != nil {
		return nil, err
	}
	l := &linkedBooks{books: funded, customers: customers, references: make([]string, len(customers)), lines: lines}
	l.gateway = double.Gateway{Bank: double.New(iban, "EUR", today), In: filepath.Join(dir, "in"), Out: filepath.Join(dir, "out")}
	l.gateway.Opening = deposited * int64(len(customers))
	l.gateway.Balance = l.gateway.Opening
	err = cmp.Or(l.takeBankKey(ctx),
		l.payment(ctx, "bind", "--bank", "Example Ltd;"+iban+";COBADEFF", "--account", "bank", "--daily-limit", "EUR:9000000000000"),
		l.payment(ctx, "link", "set", "--send", "file://"+l.gateway.In, "--fetch", "file://"+l.gateway.Out, "--trust", "channel", "--every", "1h"),
		l.payment(ctx, "link", "start"))
	if err != nil {
		return nil, err
	}
	return l, l.each(ctx, len(customers), l.drawReference)
}

// takeBankKey replaces the ledger's key with one that may also order payouts and read lines.
func (l *linkedBooks) takeBankKey(ctx context.Context) error {
	var created struct{ Key string }
	output, err := l.execute(ctx, "ledger", "key", "create", "bench", "--scope", "read,write,bank,payout", "--json", "--data-dir", l.nodes[0].dir)
	err = cmp.Or(err, json.Unmarshal(output, &created))
	l.key = created.Key
	return err
}

func (l *linkedBooks) payment(ctx context.Context, arguments ...string) error {
	_, err := l.execute(ctx, append([]string{"payment", "--tenant", "bench", "--data-dir", l.nodes[0].dir}, arguments...)...)
	return err
}

func (l *linkedBooks) drawReference(c *client, customer int) error {
	var drawn struct{ Reference string }
	err := c.call("POST", "/ledger/v1/accounts/"+l.customers[customer]+"/bank-reference", l.key, object{}, &drawn)
	l.references[customer] = drawn.Reference
	return err
}

func (l *linkedBooks) orderPayouts(ctx context.Context) error {
	return l.each(ctx, l.lines/10, func(c *client, i int) error {
		return c.call("POST", "/ledger/v1/payouts", l.key, object{
			"reference": fmt.Sprint("pay-", i), "debit": l.customers[i%len(l.customers)], "amount": anyAmount(),
			"payee": object{"name": "Ann Example", "iban": "FR7630006000011234567890189"},
		}, new(any))
	})
}

func (l *linkedBooks) runLink(ctx context.Context) error { return l.payment(ctx, "link", "run") }

// playBank pays the payouts, and states them with credits of which one in a hundred names nobody.
func (l *linkedBooks) playBank(context.Context) error {
	if _, err := l.gateway.Collect(double.Handling{}); err != nil {
		return err
	}
	if len(l.gateway.Paid) != l.lines/10 {
		return fmt.Errorf("the bank has paid %d of %d payouts", len(l.gateway.Paid), l.lines/10)
	}
	for i := range l.lines - l.lines/10 {
		credit := double.Movement{Amount: anyAmount(), Payer: "Ann Example", Text: l.references[rand.IntN(len(l.references))]}
		if i%100 == 0 {
			credit.Text = fmt.Sprint("Invoice ", i)
			l.stray += credit.Amount
		}
		l.gateway.Book(credit)
	}
	l.gateway.State()
	return l.gateway.Deliver()
}

// reconcile fails unless the books have all of the bank's balance but the stray credits.
func (l *linkedBooks) reconcile(ctx context.Context) error {
	type figures struct{ Bank, Books, Unmatched, Difference int64 }
	var report struct{ Items [1]figures }
	c, err := dial(ctx, l.nodes[0].address)
	if err != nil {
		return err
	}
	defer c.close()
	err = c.call("GET", "/ledger/v1/bank/reconciliation", l.key, nil, &report)
	want := figures{Bank: l.gateway.Balance, Books: l.gateway.Balance - l.stray, Unmatched: l.stray}
	if err == nil && report.Items[0] != want {
		return fmt.Errorf("the reconciliation is %+v, and should be %+v", report.Items[0], want)
	}
	return err
}
