package dev

import (
	"cmp"
	"errors"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/service/bank/banklink/double"
	"coffer/http/service/testbed"
	"coffer/store"
)

// Deposit credits a transfer, and returns the id of its line.
func (t *Testbed) Deposit(c testbed.Call, d testbed.Deposit) (store.ID, error) {
	if err := cmp.Or(checkOneLine("payer", d.Payer), checkOneLine("text", d.Text), checkOneLine("endToEndId", d.EndToEnd)); err != nil {
		return "", err
	}
	var bank book.Bank
	err := t.read(c, func(v *store.View) (err error) {
		bank, err = routeDeposit(v, c.Ledger, &d)
		return err
	})
	if err != nil {
		return "", err
	}
	credit := double.Movement{Amount: int64(d.Amount), Payer: d.Payer, Text: d.Text, EndToEnd: d.EndToEnd, CreditorAccount: d.VirtualAccount}
	return t.bookMovement(c, bank.Tenant, d.Currency, credit)
}

func checkOneLine(field, text string) error {
	if !isOneLine(text) {
		return api.Invalid(field, "must be one line of printable text")
	}
	return nil
}

// routeDeposit returns the bank account at which a deposit arrives, and fills in the deposit's currency.
func routeDeposit(v *store.View, name string, d *testbed.Deposit) (book.Bank, error) {
	if err := followVirtualAccount(v, name, d); err != nil {
		return book.Bank{}, err
	}
	named, err := book.NamedBank(v, name, cmp.Or(d.BankAccount, payment.MainAccount))
	if err != nil {
		return book.Bank{}, err
	}
	currencies := currenciesOf(named)
	if d.BankAccount == "" {
		currencies = currenciesOf(book.BanksOf(v, name)...)
	}
	if !chooseCurrency(&d.Currency, currencies) {
		return book.Bank{}, api.Invalid("currency", "must be a currency of the ledger's bank account")
	}
	return book.DepositBank(v, name, d.BankAccount, d.Currency)
}

// followVirtualAccount gives a deposit the bank account of its virtual account number, and the currency of the number's account
// unless it has one. It leaves a deposit to an unknown number as it is, so that a test can produce such a credit.
func followVirtualAccount(v *store.View, name string, d *testbed.Deposit) error {
	holder, isKnown := book.VirtualAccountHolder(v, name, d.VirtualAccount)
	if !isKnown {
		return nil
	}
	account, _ := ledger.Get(v, holder)
	numbers := book.VirtualAccountsOf(v, &account)
	at := slices.IndexFunc(numbers, func(virtual book.VirtualAccount) bool { return virtual.Number == d.VirtualAccount })
	bankAccount := payment.BankAccountOf(numbers[at].Tenant)
	if d.BankAccount != "" && d.BankAccount != bankAccount {
		return api.Invalid("bankAccount", "must be "+bankAccount+", to which the virtual account number belongs, or be left out")
	}
	d.BankAccount = bankAccount
	d.Currency = cmp.Or(d.Currency, account.Currency)
	return nil
}

// currenciesOf lists each currency that any of the bank accounts has.
func currenciesOf(banks ...book.Bank) (currencies []string) {
	for _, bank := range banks {
		for _, bound := range bank.Accounts {
			currencies = append(currencies, bound.Currency)
		}
	}
	slices.Sort(currencies)
	return slices.Compact(currencies)
}

// chooseCurrency fills in an empty currency if only one is possible, and reports whether the currency is a possible one.
func chooseCurrency(currency *string, possible []string) bool {
	if *currency == "" && len(possible) == 1 {
		*currency = possible[0]
	}
	return slices.Contains(possible, *currency)
}

// bookMovement has a tenant's bank book and state a movement, and returns the id of its line.
func (t *Testbed) bookMovement(c testbed.Call, tenant, currency string, m double.Movement) (store.ID, error) {
	reference, err := t.atBank(c, tenant, currency, func(b *playedBank) (string, error) { return b.Account.Book(m).Reference, nil })
	if err != nil {
		return "", err
	}
	return t.latestLine(c, tenant, func(l *payment.Line) bool {
		return int64(l.Amount) == m.Amount && slices.Contains(l.References, reference)
	})
}

// Recall debits a deposit under its reference, and returns the id of the debit's line.
func (t *Testbed) Recall(c testbed.Call, id store.ID) (store.ID, error) {
	var credit payment.Line
	err := t.read(c, func(v *store.View) error {
		listed, err := book.FindLine(v, c.Ledger, id)
		credit = listed.Stated(v)
		return err
	})
	if err != nil {
		return "", err
	}
	reference, err := t.atBank(c, credit.Tenant, credit.Currency, func(b *playedBank) (string, error) {
		switch {
		case credit.Amount <= 0 || credit.Reversal:
			return "", refusal("This statement line is a debit or a reversal. Only a deposit can be recalled.")
		case slices.Contains(b.Recalled, credit.External):
			return "", refusal("The deposit is recalled already.")
		}
		b.Recalled = append(b.Recalled, credit.External)
		b.Account.Reverse(double.Movement{Amount: int64(credit.Amount), Reference: credit.External})
		return credit.External, nil
	})
	if err != nil {
		return "", err
	}
	return t.latestLine(c, credit.Tenant, func(l *payment.Line) bool { return l.Amount < 0 && slices.Contains(l.References, reference) })
}

// latestLine finds the line of a booking that was just imported.
func (t *Testbed) latestLine(c testbed.Call, tenant string, fits func(*payment.Line) bool) (id store.ID, err error) {
	err = t.read(c, func(v *store.View) error {
		for number := payment.IntakeOf(v, tenant).Lines; number > 0; number-- {
			line, _ := payment.LineAt(v, tenant, number)
			if fits(&line) {
				id = line.ID()
				return nil
			}
		}
		return errors.New("the test bank's statement line was not found in the ledger after the import")
	})
	return id, unfinished(err)
}
