//go:build measure

package bench

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// dailyPages compares the pages and searches of a treasurer's day on a large ledger with the same on a hundredth of it. The
// default of --transfers gives 200,000 accounts and a million postings. Target: none takes more than twice as long.
var dailyPages = benchmark{id: "daily-pages", verb: "ledger", empty: true, measure: measureDailyPages}

const (
	dailyLedger      = "treasury"
	dailyLines       = 20 // that are unmatched
	postingsOfBatch  = 500
	dailyPageSamples = 51 // More would meet the rate limit of the console.
	restForSums      = 5 * time.Second
)

// growingLedger is a bound ledger whose customers pay the account suppliers.
type growingLedger struct {
	*bank
	key                string
	accounts, postings int
	bookedLine         string // its id
}

// timedPage is a page with a text that proves it to be the right one.
type timedPage struct{ name, path, shows string }

func measureDailyPages(ctx context.Context, b *bank) ([]figure, error) {
	key, errLedger := b.bindLedger(ctx, dailyLedger)
	s, errScreen := b.nodes[0].signIn(ctx)
	if err := errors.Join(errLedger, errScreen); err != nil {
		return nil, err
	}
	l := growingLedger{bank: b, key: key}
	if err := l.stateRecurringLines(ctx); err != nil {
		return nil, err
	}
	var times [2][]time.Duration
	for size, divisor := range []int{100, 1} {
		errGrow := l.growTo(ctx, max(int(b.Transfers/50)/divisor, 10), int(b.Transfers/10)/divisor)
		if err := errors.Join(errGrow, b.nodes[0].flushed(ctx)); err != nil {
			return nil, err
		}
		// A visit of the overview starts sums over all accounts in the background, which would slow the pages that are timed
		// meanwhile.
		if _, err := s.get("/console"); err != nil {
			return nil, err
		}
		time.Sleep(restForSums)
		for _, page := range l.pages() {
			took, err := s.median(page, dailyPageSamples)
			if err != nil {
				return nil, err
			}
			times[size] = append(times[size], took)
		}
	}
	var figures []figure
	for i, page := range l.pages() {
		small, large := millis(times[0][i]), millis(times[1][i])
		figures = append(figures, figure{what: "  " + page.name, value: large / small, atMost: 2, note: fmt.Sprintf("%.1f ms against %.1f ms", large, small)})
	}
	worst := slices.MaxFunc(figures, func(a, b figure) int { return cmp.Compare(a.value, b.value) })
	note := fmt.Sprintf("%d accounts and %d postings", l.accounts, l.postings)
	return append([]figure{{what: "time of a page, large ledger to small, at worst", value: worst.value, atMost: 2, note: note}}, figures...), nil
}

func (l *growingLedger) pages() []timedPage {
	const books = "/console/ledgers/" + dailyLedger
	search := func(text string) string { return "/console/search?q=" + url.QueryEscape(text) }
	return []timedPage{
		{"reconciliation", "/console/reconcile?of=" + dailyLedger, "were booked this way"},
		{"booked line", books + "/lines/" + l.bookedLine, "Booked as"},
		{"undoing", books + "/lines/" + l.bookedLine + "/undo", "Reversal of the booking"},
		{"busy account", books + "/accounts/suppliers", "order-"},
		{"customer's account", books + "/accounts/customers:name-7", "order-"},
		{"transaction", search("order-7"), "Made by"},
		{"list of accounts", books, "customers:"},
		{"journal entry", books + "/correction?debit=suppliers&credit=bank&amount=1", "What will be booked"},
		{"new account", books + "/new-account", "Open the account"},
		{"payouts", "/console/payouts", "Payouts of"},
		{"settings", "/console/settings", "Sanctions screening"},
		{"search for a common part of a name", search("name-"), "customers:name-"},
		{"search that finds nothing", search("nobody"), "Nothing was found"},
		{"search for an amount", search("10.07"), "10.07"},
		{"overview", "/console", "Held for customers"},
	}
}

// stateRecurringLines imports a statement of bank charges, books two of them, and leaves the others unmatched.
func (l *growingLedger) stateRecurringLines(ctx context.Context) error {
	var text strings.Builder
	text.WriteString("reference,amount_minor,currency,details\n")
	for i := range dailyLines + 2 {
		fmt.Fprintf(&text, "FEE-%d,-%d,EUR,Account fee %d\n", i, 1_000+i, i)
	}
	file, dir := filepath.Join(l.dir, "fees.csv"), l.nodes[0].dir
	errWrite := os.WriteFile(file, []byte(text.String()), 0o600)
	_, errImport := l.execute(ctx, "payment", "import", file, "--tenant", dailyLedger, "--data-dir", dir)
	key, errKey := l.execute(ctx, "ledger", "key", "create", dailyLedger, "--scope", "read", "--scope", "bank", "--data-dir", dir)
	if err := errors.Join(errWrite, errImport, errKey); err != nil {
		return err
	}
	return l.each(ctx, 1, func(c *client, _ int) error {
		var lines struct {
			Items []struct {
				ID     string
				Amount int
			}
		}
		err := c.call("GET", "/ledger/v1/bank/lines?limit=2", strings.TrimSpace(string(key)), nil, &lines)
		for _, line := range lines.Items {
			booking := object{"postings": []object{{"debit": "suppliers", "credit": "bank", "amount": -line.Amount}}}
			err = errors.Join(err, c.call("POST", "/ledger/v1/bank/lines/"+line.ID+"/book", strings.TrimSpace(string(key)), booking, new(any)))
			l.bookedLine = line.ID
		}
		return err
	})
}

// growTo opens accounts and posts until the ledger has so many of each. Every customer gets about as many postings.
func (l *growingLedger) growTo(ctx context.Context, accounts, postings int) error {
	opened, posted := l.accounts, l.postings
	errAccounts := l.each(ctx, accounts-opened, func(c *client, i int) error {
		account := object{"name": fmt.Sprint("customers:name-", opened+i), "type": "liability", "currency": "EUR"}
		return c.call("POST", "/ledger/v1/accounts", l.key, account, new(any))
	})
	batches := max((postings-posted)/postingsOfBatch, 1)
	errPostings := l.each(ctx, batches, func(c *client, batch int) error {
		var rows []object
		for i := range postingsOfBatch {
			number := posted + batch*postingsOfBatch + i
			posting := object{"debit": "suppliers", "credit": fmt.Sprint("customers:name-", number%accounts), "amount": 1_000 + number%postingsOfBatch}
			rows = append(rows, object{"reference": fmt.Sprint("order-", number), "postings": []object{posting}})
		}
		return c.call("POST", "/ledger/v1/transactions/batch", l.key, object{"atomic": true, "transactions": rows}, new(any))
	})
	l.accounts = accounts
	l.postings += batches * postingsOfBatch
	return errors.Join(errAccounts, errPostings)
}

// median requests a page many times, and returns the median of the times.
func (s *screen) median(page timedPage, samples int) (time.Duration, error) {
	times := make([]time.Duration, samples)
	for i := range times {
		began := time.Now()
		text, err := s.get(page.path)
		times[i] = time.Since(began)
		if !bytes.Contains(text, []byte(page.shows)) {
			return 0, errors.Join(err, fmt.Errorf("the page %s does not show %q", page.path, page.shows))
		}
	}
	slices.Sort(times)
	return percentile(times, 50), nil
}
