package ledger

import (
	"coffer/fsm"
	"coffer/ledgerchain"
	"coffer/store"
)

// erasure says that a command has erased an opening: any other that is missing is damage.
type erasure struct {
	Index uint64     `cbor:"1,keyasint"`
	At    store.Time `cbor:"2,keyasint"`
}

// erasures stand by index, the highest first.
var erasures = store.NewTable("ledger.erasures", func(e *erasure) store.Uint64 { return store.Uint64(^e.Index) })

// Erase destroys the opening of an entry, which a seal must cover.
func Erase(ctx *fsm.Context, index uint64) {
	ledgerchain.Erase(ctx, index)
	erasures.Put(ctx, erasure{Index: index, At: ctx.Now})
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
