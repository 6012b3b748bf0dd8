//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	// bookedDays is how far back the value dates of the ledger API's transactions go.
	bookedDays = 60
	// customersPerAccount leaves most customers without an account, since opening and funding one takes longer than enrolling them.
	customersPerAccount = 10
	// linesPerAccount gives the ledger API more accounts than a page of the trial balance adds up.
	linesPerAccount = 20
)

// backOfficeEnvironment has a bank account for each API whose statements are imported, and makes the first owner an administrator.
var backOfficeEnvironment = slices.Concat(issuerEnvironment, marketEnvironment, []string{
	"QPAYNET_BANK_ACCOUNT=Example LLP;KZ86125KZT5004100100;KCJBKZKX", "VAULTSPAY_BANK_ACCOUNT=Example LLC;0012345678;TESTAEAD",
	"QPAYNET_ADMIN_EMAILS=bench-0@example.org",
})

// Each first name belongs to an eighth of all customers, so a search for one has thousands of hits.
var (
	firstNames = []string{"Anna", "Bert", "Chiara", "Dana", "Emre", "Farida", "Goran", "Hana"}
	syllables  = []string{"ba", "de", "fi", "go", "ku", "la", "me", "ni", "ro", "su"}
)

// lastName spells the digits of a customer's number, so that no two customers share it.
func lastName(customer int) string {
	name := "Mo"
	for _, digit := range strconv.Itoa(customer) {
		name += syllables[digit-'0']
	}
	return name
}

// fillBackOffice makes one customer for 100 of --transfers, one transaction for 10, and one waiting item and
// one act of staff for 2,000. The defaults give 100,000 customers, a million transactions and 5,000 waiting items
// of the payment APIs. As many wait in a bound ledger.
func (b *bank) fillBackOffice(ctx context.Context) error {
	customers := max(1, int(b.Transfers/100))
	transactions := max(1, int(b.Transfers/10))
	waiting := max(5, int(b.Transfers/2_000))
	for _, step := range []struct {
		what  string
		count int
		fill  func(ctx context.Context, count int) error
	}{
		{"customers of VaultsPay", customers, b.enrolCustomers},
		{"transactions of the ledger API", transactions / 2, b.bookPastDays},
		{"acts of an administrator", waiting, b.freezeAndUnfreeze},
		{"disputes of VirtuOZ", waiting / 5, b.openDisputes},
		{"payouts of AEVION", waiting - 3*(waiting/5), b.requestPayouts},
		{"unmatched lines of AEVION's bank", waiting / 5, b.linesOf("aevion", "KZT")},
		{"unmatched lines of VaultsPay's bank", waiting / 5, b.linesOf("vaultspay", "AED")},
		{"lines and payouts of a bound ledger", waiting, b.fillTreasury},
		{"transfers of AEVION", transactions / 2, b.transferInBatches},
	} {
		began := time.Now()
		if err := step.fill(ctx, step.count); err != nil {
			return fmt.Errorf("make %s: %w", step.what, err)
		}
		fmt.Fprintf(os.Stderr, "  %s %s in %.0f s\n", whole(float64(step.count)), step.what, time.Since(began).Seconds())
	}
	return nil
}

// enrolCustomers uses VaultsPay, whose customers have names but no passwords to hash. The newest one also gets a card.
func (b *bank) enrolCustomers(ctx context.Context, count int) error {
	app := &issuer{bank: b}
	if err := app.errands(ctx, 1, func(e *errand, _ int) { app.logIn(e, firstCredential) }); err != nil {
		return err
	}
	err := app.errands(ctx, count, func(e *errand, i int) {
		var user, account struct{ ID int64 }
		e.call("POST", "/as/api/v1/users", object{
			"firstName": firstNames[i%len(firstNames)], "lastName": lastName(i), "status": "ACTIVE", "email": fmt.Sprintf("customer-%d@example.org", i),
		}, &user)
		if i%customersPerAccount != 0 {
			return
		}
		e.call("POST", "/be/api/v1/accounts", object{"userId": user.ID, "currencyCode": "AED", "accountType": "DIGITAL"}, &account)
		e.call("POST", "/sim/api/v1/account-funding", object{"accountId": account.ID, "amount": anyAmount(), "reference": fmt.Sprint("deposit-", i)}, nil)
	})
	if err != nil {
		return err
	}
	return app.errands(ctx, 1, func(e *errand, i int) { e.fundedCard(e.verifiedUser(i)) })
}

// bookPastDays spreads transactions over bookedDays. Only the ledger API takes a date in the past.
func (b *bank) bookPastDays(ctx context.Context, count int) error {
	accounts := make([]string, max(1, count/linesPerAccount))
	for i := range accounts {
		accounts[i] = "customers:" + strconv.Itoa(10_000_000+i)
	}
	l, err := b.openBooks(ctx, accounts...)
	if err != nil {
		return err
	}
	var days [bookedDays]string
	for i := range days {
		days[i] = daysAgo(bookedDays - 1 - i)
	}
	return l.book(ctx, count, func(i int) transaction {
		return transaction{days[i*bookedDays/count], "bank", accounts[i%len(accounts)], anyAmount()}
	})
}

// freezeAndUnfreeze fills the audit log, and leaves every wallet active.
func (b *bank) freezeAndUnfreeze(ctx context.Context, count int) error {
	return b.each(ctx, min(count/2, len(b.wallets)), func(c *client, i int) error {
		path := "/api/qpaynet/admin/wallets/" + b.wallets[i]
		if err := c.call("POST", path+"/freeze", b.tokens[0], object{"reason": "The owner has lost a phone"}, new(any)); err != nil {
			return err
		}
		return c.call("POST", path+"/unfreeze", b.tokens[0], object{"reason": "The phone was found"}, new(any))
	})
}

func (b *bank) openDisputes(ctx context.Context, count int) error {
	m := &market{bank: b, contracts: make([]string, count)}
	if err := m.join(ctx); err != nil {
		return err
	}
	return m.dispute(ctx)
}

func (b *bank) requestPayouts(ctx context.Context, count int) error {
	return b.each(ctx, count, func(c *client, i int) error {
		wallet := i % len(b.wallets)
		payout := object{"walletId": b.wallets[wallet], "amountKzt": 100 * anyAmount(), "method": "kaspi", "destination": "+77015554821"}
		return c.call("POST", "/api/qpaynet/payouts", b.tokens[wallet%len(b.tokens)], payout, new(any))
	})
}

// linesOf imports credits without a reference of ours. Each names a customer, as the text of a real one may.
func (b *bank) linesOf(tenant, currency string) func(context.Context, int) error {
	return func(ctx context.Context, count int) error {
		var text strings.Builder
		text.WriteString("reference,amount_minor,currency,details\n")
		for i := range count {
			fmt.Fprintf(&text, "LINE-%d,%d,%s,From %s %s\n", i, 1_000+i, currency, firstNames[i%len(firstNames)], lastName(i))
		}
		file := filepath.Join(b.dir, tenant+".csv")
		if err := os.WriteFile(file, []byte(text.String()), 0o600); err != nil {
			return err
		}
		_, err := b.execute(ctx, "payment", "import", file, "--tenant", tenant, "--data-dir", b.nodes[0].dir)
		return err
	}
}

// bindLedger creates a bound ledger without a daily limit, so that each of its payouts waits.
func (b *bank) bindLedger(ctx context.Context, name string) (key string, err error) {
	operate := func(arguments ...string) (string, error) {
		out, err := b.execute(ctx, append(arguments, "--data-dir", b.nodes[0].dir)...)
		return strings.TrimSpace(string(out)), err
	}
	_, errLedger := operate("ledger", "create", name)
	key, errKey := operate("ledger", "key", "create", name, "--scope", "write", "--scope", "payout")
	if err := errors.Join(errLedger, errKey); err != nil {
		return "", err
	}
	err = b.each(ctx, 1, func(c *client, _ int) error {
		return errors.Join(
			c.call("POST", "/ledger/v1/accounts", key, object{"name": "bank", "type": "asset", "currency": "EUR"}, new(any)),
			c.call("POST", "/ledger/v1/accounts", key, object{"name": "suppliers", "type": "revenue", "currency": "EUR"}, new(any)),
		)
	})
	if err != nil {
		return "", err
	}
	_, err = operate("payment", "bind", "--tenant", name, "--bank", "Example Ltd;DE89370400440532013000;COBADEFF", "--account", "bank")
	return key, err
}

// fillTreasury lets payouts and unmatched lines of a bound ledger wait, half of the count each.
func (b *bank) fillTreasury(ctx context.Context, count int) error {
	const name = "treasury"
	key, err := b.bindLedger(ctx, name)
	if err != nil {
		return err
	}
	err = b.each(ctx, count/2, func(c *client, i int) error {
		payee := object{"name": "Example SA", "iban": "FR7630006000011234567890189"}
		return c.call("POST", "/ledger/v1/payouts", key, object{"reference": fmt.Sprint("invoice-", i), "debit": "suppliers", "amount": anyAmount(), "payee": payee}, new(any))
	})
	if err != nil {
		return err
	}
	return b.linesOf(name, "EUR")(ctx, count-count/2)
}

func (b *bank) transferInBatches(ctx context.Context, count int) error {
	const rows = 2_000
	return b.each(ctx, 1, func(c *client, _ int) error {
		for left := count; left > 0; left -= rows {
			next := b.batchesOf(min(left, rows))()
			if err := c.expect(next()); err != nil {
				return err
			}
		}
		return nil
	})
}
