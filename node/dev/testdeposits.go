package dev

import (
	"errors"
	"slices"

	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/service/bank/banklink/double"
	"coffer/http/service/testbed"
	"coffer/store"
)

// Deposit credits a transfer, and returns the id of its line.
func (t *Testbed) Deposit(c testbed.Call, d testbed.Deposit) (store.ID, error) {
	for _, field := range []struct{ name, text string }{{"payer", d.Payer}, {"text", d.Text}, {"endToEndId", d.EndToEnd}} {
		if !isOneLine(field.text) {
			return "", api.Invalid(field.name, "must be one line of printable text")
		}
	}
	err := t.read(c, func(v *store.View) error {
		bank, err := book.BankOf(v, c.Ledger)
		if err != nil {
			return err
		}
		if d.Currency == "" && len(bank.Accounts) == 1 {
			d.Currency = bank.Accounts[0].Currency
		}
		if _, isBound := bank.In(d.Currency); !isBound {
			return api.Invalid("currency", "must be a currency of the ledger's bank account")
		}
		return nil
	})
	if err != nil {
		return "", err
	}
	reference, err := t.atBank(c, d.Currency, func(b *playedBank) (string, error) {
		credit := b.Account.Book(double.Movement{Amount: int64(d.Amount), Payer: d.Payer, Text: d.Text, EndToEnd: d.EndToEnd})
		return credit.Reference, nil
	})
	if err != nil {
		return "", err
	}
	return t.latestLine(c, func(l *payment.Line) bool { return l.Amount > 0 && slices.Contains(l.References, reference) })
}

// Recall debits a deposit under its reference, and returns the id of the debit's line.
func (t *Testbed) Recall(c testbed.Call, id store.ID) (store.ID, error) {
	var credit payment.Line
	err := t.read(c, func(v *store.View) error {
		listed, err := book.FindLine(v, c.Ledger, id)
		credit, _ = payment.LineAt(v, c.Ledger, listed.Number)
		return err
	})
	if err != nil {
		return "", err
	}
	reference, err := t.atBank(c, credit.Currency, func(b *playedBank) (string, error) {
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
	return t.latestLine(c, func(l *payment.Line) bool { return l.Amount < 0 && slices.Contains(l.References, reference) })
}

// latestLine finds the line of a booking that was just imported.
func (t *Testbed) latestLine(c testbed.Call, fits func(*payment.Line) bool) (id store.ID, err error) {
	err = t.read(c, func(v *store.View) error {
		for number := payment.IntakeOf(v, c.Ledger).Lines; number > 0; number-- {
			line, _ := payment.LineAt(v, c.Ledger, number)
			if fits(&line) {
				id = line.ID()
				return nil
			}
		}
		return errors.New("the test bank's statement line was not found in the ledger after the import")
	})
	return id, unfinished(err)
}
