package ledger

import (
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/ledgerchain"
	"coffer/store"
)

// erasure says that a command has erased an opening: any other that is missing is damage.
type erasure struct {
	Index uint64     `cbor:"1,keyasint"`
	At    store.Time `cbor:"2,keyasint"`
	// The books keep what the entry has moved, so that no report changes.
	Transaction string    `cbor:"3,keyasint,omitempty" since:"2"`
	Legs        []keptLeg `cbor:"4,keyasint,omitempty" since:"2"`
}

type keptLeg struct {
	Account store.ID `cbor:"1,keyasint"`
	Net     Amount   `cbor:"2,keyasint,omitempty"`
}

// erasures stand by index, the highest first.
var erasures = store.NewTable("ledger.erasures", func(e *erasure) store.Uint64 { return store.Uint64(^e.Index) })

// Erase destroys the opening of an entry, which a seal must cover.
func Erase(ctx *fsm.Context, index uint64) {
	e, f := erasure{Index: index, At: ctx.Now}, FactAt(ctx, index)
	for _, leg := range f.Legs {
		e.Transaction, e.Legs = f.TransactionID(), append(e.Legs, keptLeg{leg.Account, leg.Net})
	}
	ledgerchain.Erase(ctx, index)
	erasures.Put(ctx, e)
}

// recordedAtOnce is how many indexes fit twice into one entry.
const recordedAtOnce = 256

// RecordErasure puts on the chain which entries have lost their openings, and which only the texts beside them.
// It writes at least one entry.
func RecordErasure(ctx *fsm.Context, openings, texts []uint64) error {
	if LegacyErasesSilently(ctx) {
		return nil
	}
	for more := true; more; more = len(openings)+len(texts) > 0 {
		members := []Member{Value(ledgerchain.ErasedMember, cutIndexes(&openings)), Value("texts", cutIndexes(&texts))}
		_, err := Post(ctx, &Transaction{Module: AuditModule, Kind: ledgerchain.KindErasure, Private: members})
		if err != nil {
			return err
		}
	}
	return nil
}

// cutIndexes takes the first indexes off a list, and returns them as JSON.
func cutIndexes(indexes *[]uint64) string {
	var numbers []string
	for _, index := range (*indexes)[:min(len(*indexes), recordedAtOnce)] {
		numbers = append(numbers, strconv.FormatUint(index, 10))
	}
	*indexes = (*indexes)[len(numbers):]
	return "[" + strings.Join(numbers, ",") + "]"
}

// BookedAt is FactAt for reports: an erased entry has its legs and its TransactionID, unless version 1 has erased it.
func BookedAt(r store.Reader, index uint64) Fact {
	f := FactAt(r, index)
	if f.Erased {
		e, _ := erasures.Get(r, store.Uint64(^index))
		for _, leg := range e.Legs {
			f.kept, f.Legs = e.Transaction, append(f.Legs, Leg{Account: leg.Account, Net: leg.Net})
		}
	}
	return f
}

// ErasedAt tells that the opening of the entry at a height was erased.
func ErasedAt(r store.Reader, height uint64) bool {
	return erasures.Has(r, store.Uint64(^(height - 1)))
}

// Erased tells that a transaction, whose id comes from a row, can be found no more.
func Erased(r store.Reader, transaction string) bool {
	index, _, _, err := ledgerchain.ParseTransactionID(transaction)
	return err == nil && ErasedAt(r, index+1)
}

func newestErased(r store.Reader) (index uint64, ok bool) {
	for _, e := range erasures.Scan(r, store.All{}, nil) {
		return e.Index, true
	}
	return 0, false
}

// RecordErasedTexts puts on the chain which accounts and holds have lost their descriptions and metadata.
func RecordErasedTexts(ctx *fsm.Context, accounts, holds []store.ID) error {
	members := []Member{Value("accounts", listOf(accounts)), Value(ledgerchain.ErasedMember, "[]"), Value("holds", listOf(holds))}
	_, err := Post(ctx, &Transaction{Module: AuditModule, Kind: ledgerchain.KindErasure, Private: members})
	return err
}

// listOf returns ids as JSON. No character of an id needs escaping.
func listOf(ids []store.ID) string {
	var quoted []string
	for _, id := range ids {
		quoted = append(quoted, `"`+string(id)+`"`)
	}
	return "[" + strings.Join(quoted, ",") + "]"
}
