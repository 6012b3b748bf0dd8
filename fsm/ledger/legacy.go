package ledger

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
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

// legacyBeganWithoutLines reports whether the chain has a part that was posted without account lines, journals and
// turnovers. That is so for a ledger that began before version 2.
func legacyBeganWithoutLines(r store.Reader) bool { return fsm.BeganAt(r) < 2 }

// legacyLacksBackdatedIndex reports whether back-dated stretches are not indexed at all. That was so before version 6.
func legacyLacksBackdatedIndex(r store.Reader) bool { return store.VersionOf(r) < backdatedVersion }

// legacyBeganWithoutBackdatedIndex reports whether some back-dated stretches may have been posted without being indexed. That
// is so for a ledger that began before version 6.
func legacyBeganWithoutBackdatedIndex(r store.Reader) bool { return fsm.BeganAt(r) < backdatedVersion }

// legacyRefusesServiceEntries reports whether only users can append an external entry, and the service key cannot. That was
// so before version 4.
func legacyRefusesServiceEntries(ctx *fsm.Context) bool { return ctx.Version < 4 }

// legacyOmitsAuthors reports whether an entry names neither its source, nor its maker, nor its approver. That was so before
// version 5.
func legacyOmitsAuthors(ctx *fsm.Context) bool { return ctx.Version < 5 }

// LegacyAllowsSpendingRecalls reports whether credits that the bank has recalled can be spent. Before version 7, that was so
// below guard level 5, or with COFFER_CHECK_PAYOUTS off.
func LegacyAllowsSpendingRecalls(r store.Reader) bool {
	return settings.WasBelowLevel(r, 5) || settings.WasOff(r, settings.LegacyCheckPayouts)
}

// LegacyKeysOverrideStaffFreezes reports whether a ledger's API key can end a freeze by staff, or force a payment to a customer
// out of the frozen account. Before version 7, that was so below guard level 5.
func LegacyKeysOverrideStaffFreezes(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// LegacyErasesSilently reports whether an erasure leaves neither an entry on the chain nor an event. That was so before
// version 5.
func LegacyErasesSilently(ctx *fsm.Context) bool { return ctx.Version < 5 }

// recordEarlierErasures puts the erasures from before version 5 on the chain, when the upgrade from such a version is
// finalized. It also records that there were none, so that nobody can empty an entry under an old seal.
func recordEarlierErasures(ctx *fsm.Context, before uint32) error {
	if _, isSealed := LatestSeal(ctx); !isSealed || before >= 5 {
		return nil
	}
	var indexes []uint64
	for _, e := range erasures.Scan(ctx, store.All{}, nil) {
		indexes = append(indexes, e.Index)
	}
	slices.Reverse(indexes)
	defer ctx.Attribute(fsm.Authors{Source: fsm.SourceSystem})() // Who finalizes has not erased them.
	return RecordErasure(ctx, indexes, nil)
}
