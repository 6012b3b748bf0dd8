package ledger

import (
	"coffer/fsm/identity"
	"coffer/ledgerchain"
	"coffer/store"
)

// A chain that was begun by release 8e3049b starts with legacy entries. Their payload has no private fields that name the
// parties. Instead it has the fields blindedFrom and blindedTo, and its meta object holds the transaction id and the
// actor, who is blinded in the same way. A legacy entry has no link for an actor who owns none of its accounts.

// Legacy returns the account that release 8e3049b used in place of a tenant's system account, or a zero Account if there
// is none. Legacy entries refer to that account, so it keeps its id and its balance, but nothing is posted to it any
// more.
func Legacy(r store.Reader, tenant, code, currency string) Account {
	if tenant != identity.AEVION {
		return Account{}
	}
	a, _ := accounts.Get(r, store.ID(code+":"+currency))
	return a
}

// ActorOf is like Fact.Actor, but also works for a legacy entry that moves money. For such an entry it returns the owner
// of the first wallet, because release 8e3049b let nobody else move that money.
func ActorOf(r store.Reader, f *Fact) store.ID {
	for _, leg := range f.Legs {
		if f.Legacy && !IsSystem(leg.Account) {
			a, _ := accounts.Get(r, leg.Account)
			return a.Owner
		}
	}
	return f.Actor()
}

// BlindedSides returns the fields blindedFrom and blindedTo of a legacy entry. A party has the same blinded value in all
// its entries. Use the values to compare parties, and do not show them.
func (f *Fact) BlindedSides() (from, to string) {
	return memberText(f.row.Payload(), "blindedFrom"), memberText(f.row.Payload(), "blindedTo")
}

// LegacyHeight is the height of the last legacy entry that is not erased, 0 for none.
func LegacyHeight(r store.Reader) uint64 {
	size := ledgerchain.Size(r)
	return ledgerchain.Journal().Search(r, 0, func(index uint64) bool {
		for ; index < size; index++ {
			if f := FactAt(r, index); !f.Erased {
				return !f.Legacy
			}
		}
		return true
	})
}
