package books

import (
	"context"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// addParties counts the parties behind the accounts of the ledger API. That API has no users, so these are its customers.
func (t *tally) addParties(ctx context.Context, reader fsm.Reader) error {
	var after store.Cursor
	for {
		err := readPart(ctx, reader, func(view *store.View) error {
			var parties []book.Party
			parties, after = store.Collect(book.Parties(view, after), store.MaxLimit)
			t.customers += int64(len(parties))
			return nil
		})
		if err != nil || after == nil {
			return err
		}
	}
}

// addAccountsWithoutParty counts one customer for each open account of a ledger that holds a customer's money and has no party.
func (t *tally) addAccountsWithoutParty(ctx context.Context, reader fsm.Reader, name string, bank *book.Bank) error {
	var after store.Cursor
	for {
		err := readPart(ctx, reader, func(view *store.View) error {
			var accounts []ledger.Account
			accounts, after = store.Collect(ledger.Accounts(view, name, "", after), store.MaxLimit)
			for _, a := range accounts {
				isCustomers := a.Kind == ledger.Liability && a.Flags&ledger.Closed == 0 && bank.Safeguards(ledger.NameOf(view, a.ID))
				if isCustomers && len(book.PartiesOf(view, a.ID)) == 0 {
					t.customers++
				}
			}
			return nil
		})
		if err != nil || after == nil {
			return err
		}
	}
}
