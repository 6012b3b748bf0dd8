package bench

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strconv"
)

// books is a ledger of Coffer's own API. Its account "bank" is an asset, all others are liabilities.
type books struct {
	*bank
	key string
}

// openBooks creates the ledger with "bank" and the named accounts.
func (b *bank) openBooks(ctx context.Context, accounts ...string) (*books, error) {
	output, err := b.execute(ctx, "ledger", "create", "bench", "--json", "--data-dir", b.nodes[0].dir)
	if err != nil {
		return nil, err
	}
	var created struct{ Key string }
	if err := json.Unmarshal(output, &created); err != nil {
		return nil, fmt.Errorf("read the ledger's key: %w", err)
	}
	l := &books{b, created.Key}
	return l, b.each(ctx, 1+len(accounts), func(c *client, i int) error {
		if i == len(accounts) {
			return l.openAccount(c, "bank", "asset")
		}
		return l.openAccount(c, accounts[i], "liability")
	})
}

func (l *books) openAccount(c *client, name, kind string) error {
	return c.call("POST", "/ledger/v1/accounts", l.key, object{"name": name, "type": kind, "currency": "EUR"}, new(any))
}

// transaction is a single posting. Without a date it is today's.
type transaction struct {
	date, debit, credit string
	amount              int64
}

func anyAmount() int64 { return 100 + rand.Int64N(900) }

func (t transaction) appendTo(to []byte) []byte {
	to = append(to, '{')
	if t.date != "" {
		to = append(append(append(to, `"date":"`...), t.date...), `",`...)
	}
	to = append(append(to, `"postings":[{"debit":"`...), t.debit...)
	to = append(append(to, `","credit":"`...), t.credit...)
	return append(strconv.AppendInt(append(to, `","amount":`...), t.amount, 10), "}]}"...)
}

// single is the phase of P1 with the transactions that next draws.
func (l *books) single(next func() transaction) phase {
	p := l.singles()
	p.stream = func() stream {
		var request, body []byte
		return func() ([]byte, string) {
			body = next().appendTo(body[:0])
			request = appendRequest(request[:0], "POST", "/ledger/v1/transactions", l.key, body)
			return request, `"entry":"`
		}
	}
	return p
}

// batches have so many transactions each. They are atomic, so that a refused one fails the request.
func (l *books) batches(rows int, next func() transaction) stream {
	var request, body []byte
	return func() ([]byte, string) {
		body = append(body[:0], `{"atomic":true,"transactions":[`...)
		for range rows {
			body = append(next().appendTo(body), ',')
		}
		body = append(body[:len(body)-1], "]}"...)
		request = appendRequest(request[:0], "POST", "/ledger/v1/transactions/batch", l.key, body)
		return request, `"status":201`
	}
}

// book posts so many transactions in their order, outside a measured loop.
func (l *books) book(ctx context.Context, count int, at func(i int) transaction) error {
	const rows = 4_000 // well below the 1 MiB of a command
	c, err := dial(ctx, l.nodes[0].address)
	if err != nil {
		return err
	}
	defer c.close()
	for done := 0; err == nil && done < count; {
		err = c.expect(l.batches(min(rows, count-done), func() transaction {
			done++
			return at(done - 1)
		})())
	}
	return err
}

// fundedBooks opens a ledger with the account "fees", and as many customers with money as there are wallets.
// The money has a date, today unless it is given.
func (b *bank) fundedBooks(ctx context.Context, date string) (l *books, customers []string, err error) {
	customers = make([]string, b.Wallets)
	for i := range customers {
		customers[i] = "customers:" + strconv.Itoa(i)
	}
	if l, err = b.openBooks(ctx, append(customers, "fees")...); err != nil {
		return nil, nil, err
	}
	return l, customers, l.book(ctx, len(customers), func(i int) transaction { return transaction{date, "bank", customers[i], deposited} })
}

// between draws a posting of one customer to another.
func between(customers []string) transaction {
	from := rand.IntN(len(customers))
	return transaction{debit: customers[from], credit: customers[(from+1+rand.IntN(len(customers)-1))%len(customers)], amount: anyAmount()}
}
