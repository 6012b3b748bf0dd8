package contract

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm/ledger"
	ledgerclient "coffer/http/ledger/client"
	"coffer/http/service/books/changes"
	"coffer/node/command/operator"
	"coffer/node/command/warehouse"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// randomBooks is a ledger with random business, and its tables.
type randomBooks struct {
	*agedBank
	random   *rand.Rand
	operator *operator.Operator
	key      string
	books    *ledgerclient.Client
	accounts map[string][]string // by currency
	tables   string
}

var awkwardTexts = []string{"", "Zoë's café", "=1+1", "a,\"b\"\nc", "日本語 🙂", "\u202e\t"}

func openRandomBooks(t *testing.T) *randomBooks {
	b := &randomBooks{agedBank: openAgedBank(t, map[string]string{}), random: rand.New(rand.NewPCG(testenv.Seed(t), 0)), tables: t.TempDir()}
	b.operator = operator.NewOperator(b.dir)
	created, err := b.operator.CreateLedger(t.Context(), "shop", "Pacific/Auckland")
	b.check(err)
	b.key = created.Key
	b.books, err = ledgerclient.New(ledgerclient.Config{URLs: []string{b.node.URL()}, Key: b.key})
	b.check(err)
	b.accounts = map[string][]string{}
	for _, currency := range []string{"EUR", "JPY"} {
		for _, kind := range []string{"liability", "asset", "revenue", "expense", "equity"} {
			account := ledgerclient.NewAccount{Name: kind + ":" + currency, Type: kind, Currency: currency, Overdraft: new(ledgerclient.Unlimited)}
			_, err := b.books.OpenAccount(t.Context(), account)
			b.check(err)
			b.accounts[currency] = append(b.accounts[currency], account.Name)
		}
	}
	return b
}

func (b *randomBooks) text() string { return awkwardTexts[b.random.IntN(len(awkwardTexts))] }

func (b *randomBooks) posting() ledgerclient.Posting {
	names := b.accounts[[]string{"EUR", "JPY"}[b.random.IntN(2)]]
	order := b.random.Perm(len(names))
	return ledgerclient.Posting{Debit: names[order[0]], Credit: names[order[1]], Amount: 1 + b.random.Int64N(1<<(1+b.random.IntN(44)))}
}

// doBusiness books more than a page of transactions, up to three days back, and then reverses, annotates and captures.
func (b *randomBooks) doBusiness() {
	ctx := b.t.Context()
	var batch ledgerclient.NewBatch
	for range changes.MaxEvents + b.random.IntN(changes.MaxEvents) {
		date := b.clock.Now().UTC().AddDate(0, 0, -b.random.IntN(4)).Format(time.DateOnly)
		t := ledgerclient.NewTransaction{Date: date, Description: b.text(), Metadata: map[string]string{"note": b.text()}}
		for range 1 + b.random.IntN(3) {
			t.Postings = append(t.Postings, b.posting())
		}
		batch.Transactions = append(batch.Transactions, t)
	}
	batch.Atomic = true
	results, err := b.books.PostBatch(ctx, batch)
	b.check(err)
	for _, at := range b.random.Perm(len(results))[:10] {
		_, errReverse := b.books.Reverse(ctx, results[at].ID, ledgerclient.Reversal{All: true})
		errMerge := b.books.Do(ctx, "PATCH", "/transactions/"+results[at].ID+"/metadata", map[string]string{"state": "refunded"}, nil)
		hold, errHold := b.books.PlaceHold(ctx, ledgerclient.NewHold{Debit: "liability:EUR", Credit: "revenue:EUR", Amount: 500})
		_, errCapture := b.books.CaptureHold(ctx, hold.ID, ledgerclient.Capture{All: true, Also: []ledgerclient.Posting{b.posting()}})
		b.check(errors.Join(errReverse, errMerge, errHold, errCapture))
	}
	open, err := b.books.PlaceHold(ctx, ledgerclient.NewHold{Debit: "liability:JPY", Credit: "revenue:JPY", Amount: 900, Description: b.text()})
	b.check(err)
	_, err = b.books.CaptureHold(ctx, open.ID, ledgerclient.Capture{Amount: new(1 + b.random.Int64N(800)), Final: new(false)})
	b.check(err)
	_, err = b.books.ChangeAccount(ctx, "equity:JPY", ledgerclient.AccountChange{Ceiling: new(ledgerclient.Limit(1<<53 - 1 - b.random.Int64N(1000)))})
	b.check(err)
}

// closeAndArchive moves the clock on by a week, and all earlier transactions to the archive.
func (b *randomBooks) closeAndArchive() {
	b.clock.Set(b.clock.Now().AddDate(0, 0, 7))
	_, err := b.operator.CloseAll(b.t.Context(), ledger.DayOf(store.TimeOf(b.clock.Now().AddDate(0, 0, -5))), nil)
	b.check(err)
	_, err = b.operator.Seal(b.t.Context())
	b.check(err)
	b.check(b.operator.Archive(b.t.Context(), false, io.Discard, nil))
	look(b.t, b.node, func(v *store.View) {
		if !ledger.ArchivedAt(v, changes.MaxEvents) {
			b.t.Fatal("the transactions are not archived")
		}
	})
}

// export runs through the socket or the API. It goes on from the files as they were when a first run asked for one of its pages.
func (b *randomBooks) export() {
	source := warehouse.FromSocket(b.operator.Call, "shop")
	if b.random.IntN(2) == 0 {
		var err error
		source, err = warehouse.FromAPI([]string{b.node.URL()}, b.key, "")
		b.check(err)
	}
	killed := warehouse.Export{Ledger: "shop", Dir: b.tables, PartRows: 1 + b.random.Int64N(4*changes.MaxEvents)}
	repeated := killed
	repeated.Source = source
	pages := 0
	killed.Source = func(ctx context.Context, q changes.Query) (changes.Page, error) {
		pages++
		if b.random.IntN(pages) == 0 { // Each page is as likely as the others to be the last for which that holds.
			repeated.Dir = b.t.TempDir()
			b.check(os.CopyFS(repeated.Dir, os.DirFS(killed.Dir)))
		}
		return source(ctx, q)
	}
	_, errKilled := killed.Run(b.t.Context())
	_, errRepeated := repeated.Run(b.t.Context())
	b.check(errors.Join(errKilled, errRepeated))
	b.tables = repeated.Dir
}

// askDuckDB returns the rows of a query on the tables in a directory.
func askDuckDB[Row any](t *testing.T, tables, query string) (rows []Row) {
	t.Helper()
	const views = `SET autoinstall_known_extensions = false;
		CREATE VIEW postings AS FROM 'postings/*.parquet';
		CREATE VIEW transactions AS FROM 'transactions/*.parquet';
		CREATE VIEW accounts AS FROM 'accounts/*.parquet';`
	command := exec.CommandContext(t.Context(), findDuckDB(t), "-json", "-c", views+query)
	command.Dir = tables
	out, err := command.CombinedOutput()
	if err != nil || json.Unmarshal(out, &rows) != nil {
		t.Fatalf("%s: %v\n%.2000s", query, err, out)
	}
	return rows
}

func findDuckDB(t *testing.T) string {
	cache, _ := os.UserCacheDir() // Without one, the path leads nowhere.
	for _, name := range []string{filepath.Join(cache, "coffer", "duckdb", "bin", "duckdb"), "duckdb"} {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	t.Skip("there is no duckdb: .ci/install duckdb installs it")
	return ""
}

type closingBalance struct {
	Name, Type, Currency string
	Closing              int64
}

func (b *randomBooks) compareWithTheTrialBalance(through string) {
	trial, err := b.books.TrialBalance(b.t.Context(), url.Values{"to": {through}})
	b.check(err)
	var want []closingBalance
	for _, row := range trial.Items {
		want = append(want, closingBalance{row.Name, row.Type, row.Currency, row.Closing})
	}
	got := askDuckDB[closingBalance](b.t, b.tables, `
		SELECT name, type, legs.currency, sum(amount)::BIGINT AS closing
		FROM (SELECT debit AS name, amount, currency, date FROM postings UNION ALL SELECT credit, -amount, currency, date FROM postings) legs
		JOIN (FROM accounts QUALIFY row_number() OVER (PARTITION BY name ORDER BY sequence DESC) = 1) USING (name)
		WHERE date <= DATE '`+through+`' GROUP BY ALL ORDER BY name`)
	if diff := cmp.Diff(want, got); diff != "" {
		b.t.Errorf("through %s (-ledger +DuckDB):\n%s", through, diff)
	}
}

func (b *randomBooks) compareWithTheAccounts() {
	type account struct {
		Name                     string
		Held, Overdraft, Ceiling int64
	}
	var want []account
	for a, err := range b.books.Accounts(b.t.Context(), nil) {
		b.check(err)
		want = append(want, account{a.Name, a.Held, int64(a.Overdraft), int64(a.Ceiling)})
	}
	got := askDuckDB[account](b.t, b.tables, fmt.Sprintf(`
		WITH holds AS (FROM 'holds/*.parquet' QUALIFY rank() OVER (PARTITION BY id ORDER BY sequence DESC) = 1)
		SELECT account AS name, (SELECT sum(remaining)::BIGINT FROM holds WHERE debit = account) AS held,
			coalesce(overdraft, %[1]d) AS overdraft, coalesce(ceiling, %[1]d) AS ceiling
		FROM 'limits/*.parquet' QUALIFY rank() OVER (PARTITION BY account ORDER BY sequence DESC) = 1 ORDER BY name`, ledgerclient.Unlimited))
	if diff := cmp.Diff(want, got); diff != "" {
		b.t.Errorf("the accounts (-ledger +DuckDB):\n%s", diff)
	}
}

type latestVersion struct {
	ID, Date, Description, Reverses string
	Metadata                        map[string]string
	CreatedAt                       int64
}

func (b *randomBooks) compareWithTheTransactions() {
	want := map[string]latestVersion{}
	for t, err := range b.books.Transactions(b.t.Context(), url.Values{"limit": {"1000"}}) {
		b.check(err)
		want[t.ID] = latestVersion{t.ID, t.Date, t.Description, t.Reverses, t.Metadata, t.CreatedAt.UnixMilli()}
	}
	rows := askDuckDB[latestVersion](b.t, b.tables, `
		SELECT id, date, description, reverses, metadata, epoch_ms(created_at) AS createdAt
		FROM transactions QUALIFY row_number() OVER (PARTITION BY id ORDER BY sequence DESC) = 1`)
	for _, got := range rows {
		if !cmp.Equal(want[got.ID], got) {
			b.t.Fatalf("DuckDB has %+v, and the ledger %+v", got, want[got.ID])
		}
	}
	type counts struct{ Transactions, Doubled, Empty int }
	got := askDuckDB[counts](b.t, b.tables, `SELECT count(DISTINCT id) AS transactions, count(*) - count(DISTINCT sequence) AS doubled,
		count(*) FILTER ('' IN (reference, description, reverses, hold_id)) AS empty FROM transactions`)
	if got[0] != (counts{Transactions: len(want)}) {
		b.t.Errorf("DuckDB counts %+v, and the ledger has %d transactions", got, len(want))
	}
}

func TestDuckDBReadsTheBooksFromTheirTables(t *testing.T) {
	t.Parallel()
	findDuckDB(t)
	b := openRandomBooks(t)
	b.export()
	b.doBusiness()
	b.export()
	b.doBusiness()
	b.closeAndArchive()
	b.doBusiness()
	b.export()

	for _, daysBack := range []int{-1, 2, 9} {
		b.compareWithTheTrialBalance(b.clock.Now().UTC().AddDate(0, 0, -daysBack).Format(time.DateOnly))
	}
	b.compareWithTheTransactions()
	b.compareWithTheAccounts()
	var types []string
	for _, column := range askDuckDB[map[string]string](t, b.tables, `SELECT column_name, column_type FROM (DESCRIBE postings)`) {
		types = append(types, fmt.Sprint(column["column_name"], " ", column["column_type"]))
	}
	want := "transaction_id VARCHAR, sequence BIGINT, position INTEGER, date DATE, created_at TIMESTAMP WITH TIME ZONE, " +
		"debit VARCHAR, credit VARCHAR, amount BIGINT, currency VARCHAR"
	if got := strings.Join(types, ", "); got != want {
		t.Errorf("the postings have the columns %s", got)
	}

	b.check(os.Rename(b.archive, b.archive+".away"))
	defer func() { b.check(os.Rename(b.archive+".away", b.archive)) }()
	b.doBusiness()
	b.export() // What is new needs no archive.
	b.compareWithTheTrialBalance(b.clock.Now().UTC().AddDate(0, 0, 1).Format(time.DateOnly))
}
