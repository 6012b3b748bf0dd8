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
	"coffer/fsm/ledger"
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
	// testBanksDir has a directory for each ledger that has used the test bank, and in that one for each currency.
	testBanksDir = "test-banks"
	// numbersPerCurrency keeps the references of a ledger's currencies apart, since they share one IBAN.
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

// testAccountOf returns the account of a ledger at the test bank.
func testAccountOf(name string) settings.Account {
	return settings.Account{Name: "Test Ltd", Number: TestIBAN(name), BIC: TestBIC, Address: money.Address{Town: "Berlin", Country: "DE"}}
}

// Bind binds an account as an operator would. A ledger that has a bank account keeps it, and an account that is bound keeps its limit.
func (t *Testbed) Bind(c testbed.Call, account ledger.Account, withACH bool) error {
	binding := book.Binding{Ledger: c.Ledger, Bank: testAccountOf(c.Ledger), Limits: []book.DailyLimit{{Currency: account.Currency, Amount: noDailyLimit}}}
	if withACH {
		binding.Bank = testUSAccountOf(c.Ledger)
	}
	isBound := false
	err := t.read(c, func(v *store.View) (err error) {
		if before, hasBank := payment.BindingOf(v, c.Ledger); hasBank {
			binding.Bank = before.Account
		}
		bank, _ := book.BankOf(v, c.Ledger) // Without one, no account is bound.
		bound, _ := bank.In(account.Currency)
		isBound = bound.ID == account.ID
		binding.Accounts = []string{ledger.NameOf(v, account.ID)}
		l, _ := book.Find(v, c.Ledger)
		binding.Offset, err = books.OffsetAt(l.Zone, t.Clock.Now())
		if err != nil {
			return err
		}
		return t.checkOnlyBank(v, c.Ledger)
	})
	if _, isIBAN := money.ParseIBAN(binding.Bank.Number); err == nil && withACH && isIBAN {
		return refusal("The ledger has a bank account with an IBAN, so it cannot pay by ACH. Use a new ledger.")
	}
	if err == nil && !isBound {
		_, err = book.Bind.Submit(asOperator{c}, t.Node, binding)
	}
	if err != nil || !withACH {
		return err
	}
	return t.setACHProfile(c)
}

// dirOf names a ledger by the prefix of its files, which is unique also where a file system ignores case.
func (t *Testbed) dirOf(name string) string {
	return filepath.Join(t.DataDir, testBanksDir, payment.MessagePrefix(name))
}

// checkOnlyBank refuses a ledger that hears from another bank, whose balances the test bank would contradict.
func (t *Testbed) checkOnlyBank(v *store.View, name string) error {
	_, isLinked := link.Of(v, name)
	_, unused := os.Stat(t.dirOf(name))
	switch {
	case LinkDirOf(t.DataDir, name) != "":
	case isLinked:
		return refusal("The ledger already has a bank connection to another bank. Use a new ledger.")
	case unused != nil && payment.IntakeOf(v, name).Steps > 0:
		return refusal("The ledger has statements that the test bank does not know. Use a new ledger.")
	}
	return nil
}

// bankOf returns a bound ledger's account in a currency, and sets its day. The account is new if no call has used it.
func (t *Testbed) bankOf(ctx context.Context, name, currency string) (b *playedBank, isNewDay bool, err error) {
	var l book.Ledger
	var binding payment.Binding
	err = t.read(ctx, func(v *store.View) error {
		l, _ = book.Find(v, name)
		binding, _ = payment.BindingOf(v, name)
		return t.checkOnlyBank(v, name)
	})
	if err != nil {
		return nil, false, err
	}
	zone, err := books.LoadZone(l.Zone)
	if err != nil {
		return nil, false, err
	}
	now := t.Clock.Now().In(zone)
	b = &playedBank{dir: filepath.Join(t.dirOf(name), currency)}
	if currency == tourCurrency && LinkDirOf(t.DataDir, name) != "" {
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

// atBank lets a ledger's bank act, unless the call is a repeat, and imports what the bank has written. It returns
// the reference that act has returned for the first such call. An act that fails leaves no trace at the bank.
func (t *Testbed) atBank(c testbed.Call, currency string, act func(*playedBank) (reference string, err error)) (string, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err := t.checkWritable(c); err != nil {
		return "", err
	}
	b, _, err := t.bankOf(c, c.Ledger, currency)
	if err != nil {
		return "", err
	}
	// An earlier call may have been cut off, and this one must see its effects.
	if err := t.deliver(c, c.Ledger, b); err != nil {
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
	return call.Reference, unfinished(t.state(c, c.Ledger, b))
}

// state has the bank write a statement, and imports it. The bank says nothing that a crash could make it forget.
func (t *Testbed) state(ctx context.Context, name string, b *playedBank) error {
	b.Account.State()
	if err := os.MkdirAll(b.dir, 0o700); err != nil {
		return err
	}
	if err := b.save(); err != nil {
		return err
	}
	return t.deliver(ctx, name, b)
}

// deliver imports the bank's files, and waits for their payers to be screened. A file that is imported again books nothing.
func (t *Testbed) deliver(ctx context.Context, name string, b *playedBank) error {
	if len(b.Account.Outbox) == 0 {
		return nil
	}
	for _, file := range b.Account.Outbox {
		request := bankimport.Request{Origin: fsm.Origin{Actor: testOperator}, Tenant: name, File: strings.NewReader(file.Text), Unattended: true}
		if _, err := t.Importer.Import(ctx, request); err != nil {
			return fmt.Errorf("import %s of the test bank into %s: %w", file.Name, name, err)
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
		for _, name := range payment.BoundLedgers(v) {
			bank, err := book.BankOf(v, name)
			if err == nil && t.checkOnlyBank(v, name) == nil {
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

func (t *Testbed) stateNewDayOf(ctx context.Context, name, currency string) error {
	b, isNewDay, err := t.bankOf(ctx, name, currency)
	switch {
	case err != nil:
		return err
	case isNewDay:
		return t.state(ctx, name, b)
	}
	return t.deliver(ctx, name, b)
}
