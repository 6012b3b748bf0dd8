package seal

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Rejections of an erasure. Their detail name is the entry.
var (
	ErrNoEntry  = fsm.Reject(fsm.NotFound, "no_such_entry")
	ErrUnsealed = fsm.Reject(fsm.Conflict, "entry_not_sealed")
	ErrNeeded   = fsm.Reject(fsm.Conflict, "opening_needed")
)

// Erasure is the input of EraseOpenings.
type Erasure struct {
	Entries []string `cbor:"1,keyasint"` // by API id
	// Holds and Accounts lose their descriptions and metadata. Those are not in the chain, so they need no seal.
	Holds    []string `cbor:"2,keyasint,omitempty" since:"7"`
	Ledger   string   `cbor:"3,keyasint,omitempty" since:"7"` // of Accounts
	Accounts []string `cbor:"4,keyasint,omitempty" since:"7"` // by name
}

// Erased counts the entries, holds and accounts that still had something to erase.
type Erased struct {
	Count    int64 `cbor:"1,keyasint"`
	Holds    int64 `cbor:"2,keyasint,omitempty" since:"7"`
	Accounts int64 `cbor:"3,keyasint,omitempty" since:"7"`
}

// EraseOpenings destroys blinds, payloads and texts for good, all or none. Every hash and balance stays.
var EraseOpenings = fsm.Command[Erasure, Erased]{
	Name: "seal.erase_openings/1", Rejects: fsm.Rejections{
		fsm.ErrNotPermitted, ErrNoEntry, ErrUnsealed, ErrNeeded, ledger.ErrNoHold, book.ErrNoLedger, book.ErrNoAccount, book.ErrReadOnly, ledger.ErrNotReady,
	},
	Words: fsm.Words{RequestTitle: "Erasure of entry content", Act: "erase the details of {erased:Entries}", Group: "books"},
}

func eraseOpenings(ctx *fsm.Context, c Erasure) (Erased, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return Erased{}, fsm.ErrNotPermitted
	}
	var indexes []uint64
	for _, id := range c.Entries {
		f, err := erasable(ctx, id)
		if err != nil {
			return Erased{}, err
		}
		if !f.Erased && !slices.Contains(indexes, f.Entry.Index) {
			indexes = append(indexes, f.Entry.Index)
		}
	}
	described, err := c.findDescribed(ctx)
	if err != nil {
		return Erased{}, err
	}
	if err := EraseOpenings.Agreed(ctx, c); err != nil {
		return Erased{}, err
	}
	if err := eraseEntries(ctx, indexes); err != nil {
		return Erased{}, err
	}
	return Erased{Count: int64(len(indexes)), Holds: int64(len(described.holds)), Accounts: int64(len(described.accounts))}, described.erase(ctx)
}

func eraseEntries(ctx *fsm.Context, indexes []uint64) error {
	if len(indexes) == 0 {
		return nil
	}
	var openings, texts []uint64
	for _, index := range indexes {
		ctx.NoteChange("entry", fmt.Sprint(index), "details", "erased")
		book.RecordErasure(ctx, index)
		if book.EraseTexts(ctx, index) {
			texts = append(texts, index)
			continue
		}
		ledger.Erase(ctx, index)
		openings = append(openings, index)
	}
	return ledger.RecordErasure(ctx, openings, texts)
}

func erasable(r store.Reader, id string) (ledger.Fact, error) {
	name := fsm.Text("name", id)
	f, found := ledger.FindEntry(r, id)
	if !found {
		return f, ErrNoEntry.With(name)
	}
	if why := needOf(r, &f); why != "" {
		return f, ErrNeeded.With(name, fsm.Text("reason", why))
	}
	if latest, _ := ledger.LatestSeal(r); f.Entry.Index >= latest.Size {
		return f, ErrUnsealed.With(name)
	}
	return f, nil
}

// needOf says why the books cannot do without an opening; it is empty if they can.
func needOf(r store.Reader, f *ledger.Fact) string {
	if f.Module == ledger.AuditModule {
		return "is read by every verification"
	}
	if f.Module == book.Platform && len(f.Legs) == 0 {
		return "names an account"
	}
	for _, leg := range f.Legs {
		switch a, _ := ledger.Get(r, leg.Account); {
		case a.Tenant == identity.VirtuOZ:
			return "is part of a history that is replayed"
		case a.Code == ledger.Settlement:
			return "is a line of a partner's statement"
		case a.Code == ledger.Waiting && a.Balance() > 0:
			return "is of money that waits for a wallet"
		}
	}
	if len(f.Legs) == 0 {
		return ""
	}
	if f.PublicText("originalTransactionId") != "" || wallet.RefundedOf(r, &ledger.Movement{Height: f.Entry.Index + 1}) > 0 {
		return "is a refund, or what one gave back"
	}
	m, _ := ledger.Find(r, f.Transaction())
	if p, ok := payment.OfMovement(r, &m); ok && p.EndedAt == 0 {
		return "is of a payout under way"
	}
	return ""
}
