//go:build measure

package bench

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"coffer/http/service/bank/banklink/double"
)

// achFiles is P45: a link sends payouts, and imports their debits and then the return of each. Targets: NACHA takes
// no longer than pain.001, and ten times as many payouts take at most 12 times as long.
var achFiles = benchmark{id: "P45", verb: "payment", empty: true, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	b.kill() // Each run has a node of its own.
	payouts := max(1, int(b.Transfers/1000))
	runs := 0
	measure := func(payouts int, isACH bool) (dayCost, error) {
		runs++
		node := &bank{options: b.options, cluster: cluster{program: b.program, dir: filepath.Join(b.dir, fmt.Sprint("files-", runs))}}
		return node.payAndReturn(ctx, payouts, isACH)
	}
	// The formats take turns, because one run can be off by a tenth. The large run comes last, so that its files slow no other.
	const turns = 4
	seconds, steps := map[bool]float64{}, map[bool]string{}
	for _, isACH := range slices.Repeat([]bool{false, true, true, false}, turns/2) {
		cost, err := measure(payouts, isACH)
		if err != nil {
			return nil, err
		}
		seconds[isACH] += cost.took.Seconds() / turns
		steps[isACH] = cost.steps
	}
	large, err := measure(10*payouts, true)
	nacha, pain := seconds[true], seconds[false]
	return []figure{
		{what: fmt.Sprintf("%s ACH payouts and their returns", whole(float64(payouts))), value: nacha, unit: "s", note: steps[true]},
		{what: "  times those of pain.001", value: nacha / pain, unit: "x", atMost: 1, note: steps[false]},
		{what: "  ten times as many", value: large.took.Seconds() / nacha, unit: "x", atMost: 12, note: large.steps},
	}, err
}}

// payAndReturn times the runs of the link alone. The orders are the same for both formats.
func (b *bank) payAndReturn(ctx context.Context, payouts int, isACH bool) (cost dayCost, err error) {
	for _, folder := range [...]string{"in", "out", "copies"} {
		err = cmp.Or(err, os.MkdirAll(filepath.Join(b.dir, folder), 0o700))
	}
	b.environment = []string{"COFFER_LINK_DIR=" + filepath.Join(b.dir, "copies")}
	defer b.kill()
	if err := cmp.Or(err, b.found(ctx, 1)); err != nil {
		return cost, err
	}
	l, err := b.dollarBooks(ctx, isACH)
	if err == nil {
		err = l.orderDollars(ctx, payouts)
	}
	for _, step := range []struct {
		name   string
		before func() error // the bank's work
	}{{"sending", func() error { return nil }}, {"debits", l.payAll}, {"returns", l.returnAll}} {
		err = cmp.Or(err, step.before())
		began := time.Now()
		if err := cmp.Or(err, l.runLink(ctx)); err != nil {
			return cost, err
		}
		cost.took += time.Since(began)
		cost.steps += fmt.Sprintf("%s %.1f s  ", step.name, time.Since(began).Seconds())
	}
	return cost, l.checkAllReturned(ctx)
}

// dollarBooks is a ledger with one account that may pay any amount, and a link to a bank that takes one of the two formats.
func (b *bank) dollarBooks(ctx context.Context, isACH bool) (*linkedBooks, error) {
	const number, routing, companyID = "4400123456", "123456780", "1999999999"
	opened, err := b.openBooks(ctx)
	dir, errDir := filepath.Abs(b.dir)
	if err := cmp.Or(err, errDir); err != nil {
		return nil, err
	}
	l := &linkedBooks{books: opened}
	l.gateway = double.Gateway{Bank: double.New(number, "USD", time.Now().UTC()), In: filepath.Join(dir, "in"), Out: filepath.Join(dir, "out")}
	format := "pain.001"
	if isACH {
		format = "nacha"
		double.NewUS(l.gateway.Bank, double.US{Routing: routing, CompanyID: companyID, SumsReturns: true}).BAI2 = true
	}
	if err := l.takeBankKey(ctx); err != nil {
		return nil, err
	}
	accounts := []object{{"name": "dollars", "type": "asset"}, {"name": "payer", "type": "liability"}}
	err = l.each(ctx, len(accounts), func(c *client, i int) error {
		maps.Copy(accounts[i], object{"currency": "USD", "overdraft": "unlimited"})
		return c.call("POST", "/ledger/v1/accounts", l.key, accounts[i], new(any))
	})
	return l, cmp.Or(err,
		l.payment(ctx, "bind", "--bank", "Example Inc;"+number+";"+routing, "--account", "dollars", "--daily-limit", "USD:9000000000000"),
		l.payment(ctx, "ach", "--routing", routing, "--company-id", companyID),
		l.payment(ctx, "link", "set", "--send", "file://"+l.gateway.In, "--fetch", "file://"+l.gateway.Out, "--trust", "channel", "--every", "1h", "--format", format),
		l.payment(ctx, "link", "start"))
}

func (l *linkedBooks) orderDollars(ctx context.Context, payouts int) error {
	return l.each(ctx, payouts, func(c *client, i int) error {
		return c.call("POST", "/ledger/v1/payouts", l.key, object{
			"reference": fmt.Sprint("pay-", i), "debit": "payer", "amount": anyAmount(),
			"payee": object{"name": "Ann Example", "accountNumber": fmt.Sprint(7_700_000 + i), "bankCode": "987654320"},
		}, new(any))
	})
}

// payAll lets the bank debit each file as one sum.
func (l *linkedBooks) payAll() error {
	_, err := l.gateway.Collect(double.Handling{AsOneSum: true})
	l.gateway.CloseDay()
	return cmp.Or(err, l.gateway.Deliver())
}

func (l *linkedBooks) returnAll() error {
	for _, id := range slices.Collect(maps.Keys(l.gateway.Paid)) {
		l.gateway.BringBack(id)
	}
	l.gateway.State()
	return l.gateway.Deliver()
}

// checkAllReturned fails if a payout has another status, or a line waits.
func (l *linkedBooks) checkAllReturned(ctx context.Context) error {
	paths := []string{"payouts?status=approved", "payouts?status=submitted", "payouts?status=settled", "payouts?status=failed", "bank/lines?status=waiting"}
	return l.each(ctx, len(paths), func(c *client, i int) error {
		var list struct{ Items []any }
		err := c.call("GET", "/ledger/v1/"+paths[i], l.key, nil, &list)
		if err == nil && len(list.Items) > 0 {
			return fmt.Errorf("%s has %v", paths[i], list.Items[0])
		}
		return err
	})
}
