package dev

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"coffer/http/service/bank/banklink/double"
	"coffer/store/osfile"
)

// The tour's bank lives in the data directory, and so do the copies of its link. Whoever removes
// the directory to begin again leaves no file behind that the next tour would not know.
const (
	bankDir     = "tour-bank"
	stateFile   = "bank.json"
	depositsDir = "deposits"
	copiesDir   = "copies"
)

const (
	tourIBAN     = "DE35000000000007007007" // No bank has this code, so no other ledger wants the account.
	tourCurrency = "EUR"
	bankEvery    = 500 * time.Millisecond
)

// playedBank is a bank account of a ledger in one currency. Only that of the tour has a link, and works by itself.
type playedBank struct {
	Account  *double.Bank
	LinkedAt string    // its directory as the link knows it
	Calls    doneCalls `json:",omitempty"`
	Recalled []string  `json:",omitempty"` // the references of deposits

	dataDir string
	dir     string
}

// LinkDirOf returns what stands for COFFER_LINK_DIR in the link of the tour, and nothing for any other tenant.
func LinkDirOf(dataDir, tenant string) string {
	if tenant != tourLedger {
		return ""
	}
	dir := filepath.Join(dataDir, bankDir, copiesDir)
	if _, err := os.Stat(dir); err != nil {
		return ""
	}
	return dir
}

// PlayBankOn is PlayBank with the clock that dates the statements.
func PlayBankOn(ctx context.Context, now func() time.Time, dataDir string, logger *slog.Logger, every func(time.Duration, func())) {
	_, err := loadBank(dataDir)
	if errors.Is(err, fs.ErrNotExist) {
		return
	}
	if err != nil {
		logger.Warn("the simulated bank of the tour cannot start", "err", err)
		return
	}
	reported := ""
	every(bankEvery, func() {
		b, err := loadBank(dataDir) // A call to the test bank may have changed it.
		if err == nil {
			err = b.work(ctx, now())
		}
		if err != nil && err.Error() != reported && ctx.Err() == nil {
			logger.Warn("the simulated bank of the tour has failed", "err", err)
		}
		reported = fmt.Sprint(err)
	})
}

func bankIn(dataDir string, now time.Time) (*playedBank, error) {
	dir, err := filepath.Abs(filepath.Join(dataDir, bankDir))
	return &playedBank{Account: double.New(tourIBAN, tourCurrency, now.UTC()), dataDir: dataDir, dir: dir}, err
}

func loadBank(dataDir string) (*playedBank, error) {
	b, err := bankIn(dataDir, time.Time{}) // The file has its day.
	if err != nil {
		return nil, err
	}
	return b, b.load()
}

func (b *playedBank) load() error {
	state, err := os.ReadFile(b.path(stateFile))
	if err != nil {
		return err
	}
	return json.Unmarshal(state, b)
}

// setTime dates what the bank writes next, in the zone of now.
func (b *playedBank) setTime(now time.Time) (isNewDay bool) {
	isNewDay = now.Format(time.DateOnly) > b.Account.Today.Format(time.DateOnly)
	b.Account.Today = now
	return isNewDay
}

// work takes what has come, and writes a statement if money has moved or a day has begun.
func (b *playedBank) work(ctx context.Context, now time.Time) error {
	if b.LinkedAt != b.dir { // The directory is new, or was moved.
		if err := b.link(ctx); err != nil {
			return err
		}
	}
	isNewDay := b.setTime(now.UTC())
	gateway := double.Gateway{Bank: b.Account, In: b.path("in"), Out: b.path("out")}
	_, unread := gateway.Collect(double.Handling{})
	unread = errors.Join(unread, b.takeDeposits())
	if isNewDay || len(b.Account.Bookings) > 0 {
		b.Account.State()
	}
	if len(b.Account.Outbox) == 0 {
		return unread
	}
	// The bank says nothing that a crash could make it forget. At worst it delivers a file twice.
	if err := b.save(); err != nil {
		return err
	}
	return errors.Join(unread, gateway.Deliver(), b.save())
}

func (b *playedBank) link(ctx context.Context) error {
	for _, name := range []string{"in", "out", depositsDir, copiesDir} {
		if err := os.MkdirAll(b.path(name), 0o700); err != nil {
			return err
		}
	}
	if err := startLink(ctx, b.dataDir, b.address("in"), b.address("out")); err != nil {
		return err
	}
	b.LinkedAt = b.dir
	return b.save()
}

func (b *playedBank) save() error {
	state, err := json.Marshal(b)
	if err != nil {
		return err
	}
	return osfile.WriteDurably(b.path(stateFile), state)
}

func (b *playedBank) path(name string) string { return filepath.Join(b.dir, name) }

func (b *playedBank) address(name string) string {
	address := url.URL{Scheme: "file", Path: "/" + strings.TrimPrefix(filepath.ToSlash(b.path(name)), "/")}
	return address.String()
}
