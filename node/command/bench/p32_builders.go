//go:build measure

package bench

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"time"

	ledger "coffer/http/ledger/client"
)

// builders is P32: what a builder asks of the ledger API. Targets: 64 goroutines with the Go client reach
// 1.1 times the rate of 64 single requests and 1.5 times that of net/http alone.
// A lone caller waits no longer than without the client. The newest ten
// lines of an account with a line for 10 of --transfers cost at most twice those of one with a hundred. A
// sum over an account for 100 of --transfers takes no longer than their trial balance.
var builders = benchmark{id: "P32", verb: "ledger", measure: func(ctx context.Context, b *bank) (figures []figure, err error) {
	l, customers, err := b.fundedBooks(ctx, "")
	if err != nil {
		return nil, err
	}
	figures, err = l.throughClient(ctx, customers)
	for _, step := range []func(context.Context) (figure, error){l.newestLines, l.sumByPrefix} {
		if err != nil {
			return figures, err
		}
		var f figure
		f, err = step(ctx)
		figures = append(figures, f)
	}
	return figures, err
}}

// throughClient measures in turns, since the machine drifts. It compares the client with the single requests of P22,
// whose generator does far less than a real program, and with a program that uses net/http and encoding/json.
func (l *books) throughClient(ctx context.Context, customers []string) ([]figure, error) {
	address := "http://" + l.nodes[0].address
	c, err := ledger.New(ledger.Config{URLs: []string{address}, Key: l.key})
	if err != nil {
		return nil, err
	}
	next := func() ledger.NewTransaction {
		t := between(customers)
		return ledger.NewTransaction{Postings: []ledger.Posting{{Debit: t.debit, Credit: t.credit, Amount: t.amount}}}
	}
	post := func() error {
		_, err := c.Post(ctx, next())
		return err
	}
	plain := &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: l.Clients}}
	defer plain.CloseIdleConnections()
	postAlone := func() error { return postPlainly(ctx, plain, address, l.key, next()) }
	var singles, gathered, without float64
	for range 3 {
		m, err := l.transfer(ctx, l.single(func() transaction { return between(customers) }))
		if err != nil {
			return nil, err
		}
		rate, err := closedLoop(l.Clients, l.Duration, post)
		if err != nil {
			return nil, err
		}
		plainRate, err := closedLoop(l.Clients, l.Duration, postAlone)
		if err != nil {
			return nil, err
		}
		singles += m.perSecond / 3
		gathered += rate / 3
		without += plainRate / 3
	}
	waits, err := alternate(l.Duration, post, postAlone)
	return []figure{
		{
			what: fmt.Sprintf("%d goroutines with the Go client against single requests", l.Clients), value: gathered / singles, unit: "x", atLeast: 1.1,
			note: fmt.Sprintf("%s/s against %s/s", whole(gathered), whole(singles)),
		},
		{
			what: "  against the same goroutines with net/http alone", value: gathered / without, unit: "x", atLeast: 1.5,
			note: fmt.Sprintf("%s/s against %s/s", whole(gathered), whole(without)),
		},
		{
			what: "wait of a lone caller with the Go client against without", value: finite(millis(waits[0]) / millis(waits[1])), unit: "x", atMost: 1.03,
			note: fmt.Sprintf("p50 %.3f ms against %.3f ms", millis(waits[0]), millis(waits[1])),
		},
	}, err
}

// closedLoop returns how many calls a second some goroutines complete.
func closedLoop(callers int, duration time.Duration, call func() error) (float64, error) {
	var mu sync.Mutex
	var count float64
	var failure error
	var running sync.WaitGroup
	began := time.Now()
	for range callers {
		running.Go(func() {
			var calls float64
			var err error
			for ; err == nil && time.Since(began) < duration; calls++ {
				err = call()
			}
			mu.Lock()
			defer mu.Unlock()
			count += calls
			if err != nil {
				failure = err
			}
		})
	}
	running.Wait()
	return count / time.Since(began).Seconds(), failure
}

// alternate makes two calls in turn, at least three times, and returns the median time of each.
func alternate(duration time.Duration, first, second func() error) (medians [2]time.Duration, err error) {
	var took [2][]time.Duration
	for began := time.Now(); len(took[1]) < 3 || time.Since(began) < duration; {
		for i, call := range [...]func() error{first, second} {
			sent := time.Now()
			if err := call(); err != nil {
				return medians, err
			}
			took[i] = append(took[i], time.Since(sent))
		}
	}
	for i := range took {
		slices.Sort(took[i])
		medians[i] = percentile(took[i], 50)
	}
	return medians, nil
}

// postPlainly is what a program does that has no client: one request, and no retry.
func postPlainly(ctx context.Context, web *http.Client, address, key string, t ledger.NewTransaction) error {
	body, err := json.Marshal(t)
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, address+"/ledger/v1/transactions", bytes.NewReader(body))
	if err != nil {
		return err
	}
	request.Header.Set("Authorization", "Bearer "+key)
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Idempotency-Key", strconv.FormatUint(rand.Uint64(), 16))
	response, err := web.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }() // It is only read.
	answer, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusCreated {
		return fmt.Errorf("answer %d (%w): %.300s", response.StatusCode, err, answer)
	}
	return json.Unmarshal(answer, new(ledger.Transaction))
}

// newestLines spreads the lines of both accounts over the past year.
func (l *books) newestLines(ctx context.Context) (figure, error) {
	const days = 365
	accounts := [2]string{"long", "short"}
	lines := [2]int{max(10, int(l.Transfers/10)), 100}
	err := l.each(ctx, len(accounts), func(c *client, i int) error { return l.openAccount(c, accounts[i], "liability") })
	var m [2]measured
	for which := 0; err == nil && which < len(accounts); which++ {
		err = l.book(ctx, lines[which], func(i int) transaction {
			return transaction{time.Now().UTC().AddDate(0, 0, i*days/lines[which]-days).Format(time.DateOnly), "bank", accounts[which], anyAmount()}
		})
	}
	for which := 0; err == nil && which < len(accounts); which++ {
		m[which], err = l.load(ctx, l.reading(accounts[which]+"/statement?order=desc&limit=10", []string{""}, `"nextCursor":`))
	}
	return figure{
		what:  fmt.Sprintf("the newest ten lines, %s lines against %d", whole(float64(lines[0])), lines[1]),
		value: finite(m[1].perSecond / m[0].perSecond), unit: "x", atMost: 2,
		note: fmt.Sprintf("%s/s against %s/s", whole(m[0].perSecond), whole(m[1].perSecond)),
	}, err
}

func (l *books) sumByPrefix(ctx context.Context) (figure, error) {
	count := max(1, int(l.Transfers/100))
	name := func(i int) string { return "savers:" + strconv.Itoa(10_000_000+i) }
	err := l.each(ctx, count, func(c *client, i int) error { return l.openAccount(c, name(i), "liability") })
	if err == nil {
		err = l.book(ctx, count, func(i int) transaction { return transaction{"", "bank", name(i), anyAmount()} })
	}
	if err != nil {
		return figure{}, err
	}
	c, err := ledger.New(ledger.Config{URLs: []string{"http://" + l.nodes[0].address}, Key: l.key})
	if err != nil {
		return figure{}, err
	}
	get := func(path string) func() error {
		return func() error { return c.Do(ctx, http.MethodGet, path, nil, nil) }
	}
	took, err := alternate(l.Duration, get("/balances?prefix=savers:"), get("/trial-balance?prefix=savers:&format=csv"))
	return figure{
		what:  fmt.Sprintf("a sum over %s accounts against their trial balance", whole(float64(count))),
		value: finite(took[0].Seconds() / took[1].Seconds()), unit: "x", atMost: 1,
		note: fmt.Sprintf("%.2f s against %.2f s", took[0].Seconds(), took[1].Seconds()),
	}, err
}
