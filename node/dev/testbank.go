package dev

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/settings"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/bank/banklink/double"
	"coffer/http/service/books"
	"coffer/http/service/testbed"
	"coffer/store"
)

const (
	// testBanksDir has a directory for each bank account that has used the test bank, and in that one for each currency.
	testBanksDir = "test-banks"
	// numbersPerCurrency keeps the references of a bank account's currencies apart, since they share one IBAN.
	numbersPerCurrency = 1_000_000
	noDailyLimit       = 1<<53 - 1
)

func refusal(reason string) error { return testbed.ErrRefused.With(fsm.Text("reason", reason)) }

// TestBIC is the BIC of the test bank.
const TestBIC = "TESTDEFF"

// TestIBAN returns a valid IBAN that follows from a name. No bank has its bank code.
func TestIBAN(name string) string {
	const germany = 131400 // DE00 in the digits of ISO 7064
	number := uint64(crc32.ChecksumIEEE([]byte(name)))
	return fmt.Sprintf("DE%02d%018d", 98-(number*1_000_000+germany)%97, number)
}

// testAccountOf returns the details of a tenant's account at the test bank.
func testAccountOf(tenant string) settings.Account {
	return settings.Account{Name: "Test Ltd", Number: TestIBAN(tenant), BIC: TestBIC, Address: money.Address{Town: "Berlin", Country: "DE"}}
}

// dirOf names a bank account by the prefix of its files, which is unique also where a file system ignores case.
func (t *Testbed) dirOf(tenant string) string {
	return filepath.Join(t.DataDir, testBanksDir, payment.MessagePrefix(tenant))
}

// checkOnlyBank refuses a bank account that hears from another bank, whose balances the test bank would contradict.
func (t *Testbed) checkOnlyBank(v *store.View, tenant string) error {
	_, isLinked := link.Of(v, tenant)
	_, unused := os.Stat(t.dirOf(tenant))
	switch {
	case LinkDirOf(t.DataDir, tenant) != "":
	case isLinked:
		return refusal(subjectOf(v, tenant) + " already has a bank connection to another bank. Use a new ledger.")
	case unused != nil && payment.IntakeOf(v, tenant).Steps > 0:
		return refusal(subjectOf(v, tenant) + " has statements that the test bank does not know. Use a new ledger.")
	}
	return nil
}

// subjectOf begins a sentence about a tenant. It names the bank account only if the ledger has several.
func subjectOf(v *store.View, tenant string) string {
	if payment.HasSeveralAccounts(v, tenant) {
		return "The bank account " + payment.BankAccountOf(tenant)
	}
	return "The ledger"
}

// bankOf returns the account of a bound tenant in a currency, and sets its day. The account is new if no call has used it.
func (t *Testbed) bankOf(ctx context.Context, tenant, currency string) (b *playedBank, isNewDay bool, err error) {
	var l book.Ledger
	var binding payment.Binding
	err = t.read(ctx, func(v *store.View) error {
		l, _ = book.Find(v, payment.LedgerOf(tenant))
		binding, _ = payment.BindingOf(v, tenant)
		return t.checkOnlyBank(v, tenant)
	})
	if err != nil {
		return nil, false, err
	}
	zone, err := books.LoadZone(l.Zone)
	if err != nil {
		return nil, false, err
	}
	now := t.Clock.Now().In(zone)
	b = &playedBank{dir: filepath.Join(t.dirOf(tenant), currency)}
	if currency == tourCurrency && LinkDirOf(t.DataDir, tenant) != "" {
		b.dir = filepath.Join(t.DataDir, bankDir)
	}
	err = b.load()
	if errors.Is(err, fs.ErrNotExist) {
		b.Account = double.New(binding.Account.Number, currency, now)
		return b, false, fitToCurrency(b.Account)
	}
	if err != nil {
		return nil, false, fmt.Errorf("read %s: %w", b.path(stateFile), err)
	}
	return b, b.setTime(now), nil
}

func fitToCurrency(account *double.Bank) error {
	currency := money.Of(account.Currency)
	numeric, err := strconv.Atoi(currency.Numeric)
	account.ExtraDecimals = currency.Decimals - 2
	account.Count = numeric * numbersPerCurrency
	account.Written = account.Count
	return err
}

// atBank lets a tenant's bank act, unless the call is a repeat, and imports what the bank has written. It returns
// the reference that act has returned for the first such call. An act that fails leaves no trace at the bank.
func (t *Testbed) atBank(c testbed.Call, tenant, currency string, act func(*playedBank) (reference string, err error)) (string, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err := t.checkWritable(c); err != nil {
		return "", err
	}
	b, _, err := t.bankOf(c, tenant, currency)
	if err != nil {
		return "", err
	}
	// An earlier call may have been cut off, and this one must see its effects.
	if err := t.deliver(c, tenant, b); err != nil {
		return "", unfinished(err)
	}
	call, isRepeat, err := b.Calls.find(c)
	if err != nil || isRepeat {
		return call.Reference, err
	}
	call.Reference, err = act(b)
	if err != nil {
		return "", err
	}
	b.Calls = b.Calls.with(call)
	return call.Reference, unfinished(t.state(c, tenant, b))
}

// state has the bank write a statement, and imports it. The bank says nothing that a crash could make it forget.
func (t *Testbed) state(ctx context.Context, tenant string, b *playedBank) error {
	b.Account.State()
	if err := os.MkdirAll(b.dir, 0o700); err != nil {
		return err
	}
	if err := b.save(); err != nil {
		return err
	}
	return t.deliver(ctx, tenant, b)
}

// deliver imports the bank's files, and waits for their payers to be screened. A file that is imported again books nothing.
func (t *Testbed) deliver(ctx context.Context, tenant string, b *playedBank) error {
	if len(b.Account.Outbox) == 0 {
		return nil
	}
	for _, file := range b.Account.Outbox {
		request := bankimport.Request{Origin: fsm.Origin{Actor: testOperator}, Tenant: tenant, File: strings.NewReader(file.Text), Unattended: true}
		if _, err := t.Importer.Import(ctx, request); err != nil {
			return fmt.Errorf("import %s of the test bank into %s: %w", file.Name, tenant, err)
		}
	}
	if err := t.AwaitScreening(ctx); err != nil {
		return err
	}
	b.Account.Outbox = nil
	return b.save()
}

// stateNewDay gives each account in use a statement of today, without which the day could not be reconciled.
func (t *Testbed) stateNewDay(ctx context.Context) error {
	var banks []book.Bank
	err := t.read(ctx, func(v *store.View) error {
		for _, tenant := range payment.BoundTenants(v) {
			bank, err := book.BankOf(v, tenant)
			if err == nil && t.checkOnlyBank(v, tenant) == nil {
				banks = append(banks, bank)
			}
		}
		return nil
	})
	for _, bank := range banks {
		for _, bound := range bank.Accounts {
			if err := t.stateNewDayOf(ctx, bank.Tenant, bound.Currency); err != nil {
				return err
			}
		}
	}
	return err
}

func (t *Testbed) stateNewDayOf(ctx context.Context, tenant, currency string) error {
	b, isNewDay, err := t.bankOf(ctx, tenant, currency)
	switch {
	case err != nil:
		return err
	case isNewDay:
		return t.state(ctx, tenant, b)
	}
	return t.deliver(ctx, tenant, b)
}
