package node

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/audit/archive"
	"coffer/fsm/identity"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/node/command/operator"
	"coffer/node/offline"
	"coffer/store"
)

// archivedBank has made 300 transfers of AEVION yesterday, and closed and sealed that day.
type archivedBank struct {
	*hosted
	dir, archive string
	behind       atomic.Int64 // the clock of the log, in nanoseconds
	ann          *customer
	transfer     string // the body of each
	first        struct{ TransactionID, LedgerEntryID string }
}

func (b *archivedBank) start(t *testing.T) *client {
	b.hosted = mustHost(t, b.dir, func(c *Config) {
		c.ArchiveDir, c.Clock = b.archive, func() time.Time { return time.Now().Add(-time.Duration(b.behind.Load())) }
	})
	return newClient(b.URL())
}

func openArchivedBank(t *testing.T) (*archivedBank, *client) {
	b := &archivedBank{dir: t.TempDir(), archive: t.TempDir()}
	b.behind.Store(int64(48 * time.Hour))
	c := b.start(t)
	b.ann = c.register(t, "ann@example.org", 1, "KZT")
	b.transfer = fmt.Sprintf(`{"fromWalletId":%q,"toWalletId":%q,"amountKzt":100}`, b.ann.purses[0].id, c.register(t, "bob@example.org", 1, "KZT").purses[0].id)
	must[any](t, c, "POST", "/api/qpaynet/deposit", b.ann.token, fmt.Sprintf(`{"walletId":%q,"amountKzt":1000000}`, b.ann.purses[0].id))
	b.first = must[struct{ TransactionID, LedgerEntryID string }](t, c, "POST", "/api/qpaynet/transfer", b.ann.token, b.transfer)
	for range 299 {
		must[any](t, c, "POST", "/api/qpaynet/transfer", b.ann.token, b.transfer)
	}
	b.behind.Store(0)
	root := fsm.Origin{Actor: fsm.Actor{Kind: fsm.Operator, ID: "root"}}
	_, err := book.ClosePeriod.Submit(fsm.NewCaller(t.Context(), root), b, book.Closing{Ledger: identity.AEVION, Through: ledger.DayOf(store.TimeOf(time.Now())) - 1})
	noError(t, err)
	_, err = reputation.CloseDays.Submit(b.self(t.Context()), b, fsm.Nothing{})
	noError(t, err)
	for _, lane := range []outbox.Lane{outbox.Singles, outbox.Batches} { // The leader does this after 10,000 events.
		_, err = outbox.DispatchLetters.Submit(b.self(t.Context()), b, outbox.Dispatch{Lane: lane, To: outbox.Position{Event: 300}})
		noError(t, err)
	}
	_, err = operator.NewOperator(b.dir).Seal(t.Context())
	noError(t, err)
	return b, c
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// answers are those of the routes that reach the oldest history.
func (b *archivedBank) answers(t *testing.T, c *client) (all []reply) {
	for _, path := range []string{
		"/api/qpaynet/transactions/" + b.first.TransactionID, "/api/qpaynet/transactions?limit=100", "/api/qpaynet/notifications?limit=100",
		"/api/veilnetx-ledger/entries/" + b.first.LedgerEntryID, "/api/veilnetx-ledger/entries?limit=100",
	} {
		r, err := c.do("GET", path, b.ann.token, "", nil)
		noError(t, err)
		all = append(all, r)
	}
	return all
}

func TestANodeAnswersTheSameFromItsArchiveAndPaysWithoutIt(t *testing.T) {
	skipIfShort(t)
	b, c := openArchivedBank(t)
	before := b.answers(t, c)
	noError(t, operator.NewOperator(b.dir).Archive(t.Context(), false, io.Discard, nil))
	noError(t, b.Read(t.Context(), fsm.Stale, func(v *store.View) error {
		for _, h := range archive.Histories() {
			if h.Journal.First(v) == 0 && h.Journal != book.DetailsHistory.Journal {
				t.Errorf("no row of %s is archived", h.Journal.Name())
			}
		}
		return nil
	}))
	for i, after := range b.answers(t, c) {
		if after.status != http.StatusOK || !bytes.Equal(after.body, before[i].body) {
			t.Errorf("answer %d was %.300s and is %.300s", i, before[i].body, after.body)
		}
	}
	b.end(t)
	mounted := b.archive
	report, err := offline.Verify(t.Context(), offline.Verification{DataDir: b.dir, Archive: offline.Archive{Dir: mounted}})
	if err != nil || report.Code() != offline.VerifyOK {
		t.Fatalf("%+v, %v", report, err)
	}

	b.archive = filepath.Join(mounted, "not mounted")
	c = b.start(t)
	defer b.end(t)
	files, err := filepath.Glob(filepath.Join(mounted, "ledgerchain.entries-*"))
	noError(t, err)
	if r := b.answers(t, c)[0]; r.status != http.StatusServiceUnavailable || !strings.Contains(string(r.body), filepath.Base(files[0])) {
		t.Errorf("without the archive the answer is %d %s", r.status, r.body)
	}
	must[any](t, c, "POST", "/api/qpaynet/transfer", b.ann.token, b.transfer)
	must[any](t, c, "POST", "/api/auth/login", "", fmt.Sprintf(`{"email":%q,"password":%q}`, b.ann.email, password))
	must[any](t, c, "GET", "/readyz", "", "")
	must[any](t, c, "GET", "/api/qpaynet/transactions?since="+time.Now().UTC().Format(time.DateOnly), b.ann.token, "")
	noError(t, os.Symlink(mounted, b.archive))
	if r := b.answers(t, c)[0]; !bytes.Equal(r.body, before[0].body) {
		t.Errorf("once the archive is back the answer is %d %s", r.status, r.body)
	}
}
