package screener

import (
	"iter"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/store"
)

// AccountWithoutParty is the kind of an open liability of a created ledger that has no party. Nothing screens its holder.
const AccountWithoutParty screening.Kind = "account"

// Customers visits the customers, parties and partners that a round checks, and then each AccountWithoutParty. It begins behind
// a place that it has given before. Any other row has a zero Ref, so that a caller can bound its work. The accounts must be ledger.Listed.
func Customers(r store.Reader, place []byte) iter.Seq2[[]byte, screening.Ref] {
	return walk(append(customerStages(), ofLedgers(createdLedgers, accountStage)), r, place)
}

func createdLedgers(r store.Reader) (names []string) {
	for l := range book.All(r) {
		if !l.BuiltIn() {
			names = append(names, l.Name)
		}
	}
	return names
}

func accountStage(name string) stage {
	return func(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, screening.Ref] {
		return refs(ledger.Accounts(r, name, "", after), func(a *ledger.Account) (screening.Ref, bool) {
			isOpenLiability := a.Kind == ledger.Liability && a.Flags&ledger.Closed == 0
			return screening.Ref{ID: a.ID, Kind: AccountWithoutParty, Tenant: name}, isOpenLiability && len(book.PartiesOf(r, a.ID)) == 0
		})
	}
}
