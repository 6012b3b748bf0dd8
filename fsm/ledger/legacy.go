package ledger

import (
	"coffer/fsm/identity"
	"coffer/ledgerchain"
	"coffer/store"
)

// A chain that release 8e3049b began starts with legacy entries. Their payload names nobody
// in private. It has blindedFrom and blindedTo instead, and its meta has the actor, blinded
// alike, and the transaction id. Their links do not lead to an actor without an account.

// Legacy returns the account that 8e3049b had in the place of one of a tenant's own. It is
// zero where there is none. Legacy entries name it, so it keeps its id and its balance, and
// nothing is posted to it any more.
func Legacy(r store.Reader, tenant, code, currency string) Account {
	if tenant != identity.AEVION {
		return Account{}
	}
	a, _ := accounts.Get(r, store.ID(code+":"+currency))
	return a
}

// ActorOf is Fact.Actor, and for a legacy entry that moves money the owner of its first
// wallet: 8e3049b let nobody else do that.
func ActorOf(r store.Reader, f *Fact) store.ID {
	for _, leg := range f.Legs {
		if f.Legacy && !IsSystem(leg.Account) {
			a, _ := accounts.Get(r, leg.Account)
			return a.Owner
		}
	}
	return f.Actor()
}

// BlindedSides returns blindedFrom and blindedTo of a legacy entry. They are equal in all
// entries of one party, so they are for comparing and not for showing.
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
