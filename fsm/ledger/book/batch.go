package book

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/ledgerchain"
)

// Batch is the input of PostBatch.
type Batch struct {
	Drafts []Draft `cbor:"1,keyasint"`
	Atomic bool    `cbor:"2,keyasint,omitempty"`
}

// Result is what has become of one draft of a batch.
type Result struct {
	ID       string         `cbor:"1,keyasint,omitempty"`
	Repeated bool           `cbor:"2,keyasint,omitempty"`
	Refusal  *fsm.Rejection `cbor:"3,keyasint,omitempty"`
	Place    uint64         `cbor:"4,keyasint,omitempty"` // of its draft
}

// Results is the result of PostBatch. It is remembered for a day, so it keeps only eight bytes for a
// new transaction: their entries follow each other in the chain.
type Results struct {
	First  uint64   `cbor:"1,keyasint,omitempty"` // index of the first new entry
	Tags   []byte   `cbor:"2,keyasint,omitempty"` // of the ids of the new transactions
	Others []Result `cbor:"3,keyasint,omitempty"` // of the drafts that were repeated or refused
}

const tagBytes = 8

// Rows returns the result of each draft, in their order.
func (r Results) Rows() []Result {
	rows := make([]Result, len(r.Tags)/tagBytes+len(r.Others))
	others, booked := r.Others, uint64(0)
	for place := range uint64(len(rows)) {
		if len(others) > 0 && others[0].Place == place {
			rows[place] = others[0]
			others = others[1:]
			continue
		}
		rows[place] = Result{ID: ledgerchain.TransactionID(r.First+booked, 0, [tagBytes]byte(r.Tags[booked*tagBytes:])), Place: place}
		booked++
	}
	return rows
}

// PostBatch books drafts in their order, each on the balances that those before it have left. An
// atomic batch is refused as its first refused draft is, with the detail "index".
var PostBatch = fsm.Command[Batch, Results]{Name: "book.post_batch/1", Since: 2, Rejects: postingRejections}

func postBatch(ctx *fsm.Context, b Batch) (Results, error) {
	results := Results{First: ledger.Size(ctx)}
	err := withClerk(ctx, func(c *clerk) error {
		for i := range b.Drafts {
			done, err := c.book(&b.Drafts[i], ledger.Transaction{})
			refusal, refused := fsm.AsRejection(err)
			if refused && b.Atomic {
				return refusal.With(fsm.Number("index", int64(i)))
			} else if err != nil && !refused {
				return err
			}
			if refused || done.Repeated {
				results.Others = append(results.Others, Result{ID: done.ID, Repeated: done.Repeated, Refusal: refusal, Place: uint64(i)})
				continue
			}
			_, _, tag, _ := ledgerchain.ParseTransactionID(done.ID)
			results.Tags = append(results.Tags, tag[:]...)
		}
		return nil
	})
	return results, err
}
