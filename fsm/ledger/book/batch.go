package book

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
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
}

// Results is the result of PostBatch, in the order of the drafts.
type Results struct {
	Rows []Result `cbor:"1,keyasint"`
}

// PostBatch books drafts in their order, each on the balances that those before it have left. An
// atomic batch is refused as its first refused draft is, with the detail "index".
var PostBatch = fsm.Command[Batch, Results]{Name: "book.post_batch/1", Since: 2, Rejects: postingRejections}

func postBatch(ctx *fsm.Context, b Batch) (Results, error) {
	rows := make([]Result, len(b.Drafts))
	return Results{rows}, withClerk(ctx, func(c *clerk) error {
		for i := range b.Drafts {
			done, err := c.book(&b.Drafts[i], ledger.Transaction{})
			refusal, refused := fsm.AsRejection(err)
			if refused && b.Atomic {
				return refusal.With(fsm.Number("index", int64(i)))
			} else if err != nil && !refused {
				return err
			}
			rows[i] = Result{ID: done.ID, Repeated: done.Repeated, Refusal: refusal}
		}
		return nil
	})
}
