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
	Full   bool    `cbor:"3,keyasint,omitempty" since:"3"` // each result includes everything that Post returns
}

// Result is the outcome of one draft of a batch.
type Result struct {
	ID       string         `cbor:"1,keyasint,omitempty"`
	Repeated bool           `cbor:"2,keyasint,omitempty"`
	Refusal  *fsm.Rejection `cbor:"3,keyasint,omitempty"`
	Place    uint64         `cbor:"4,keyasint,omitempty"`           // index of the draft in the batch
	Booked   *Booked        `cbor:"5,keyasint,omitempty" since:"3"` // set only if the batch is Full
	Replayed bool           `cbor:"6,keyasint,omitempty" since:"3"` // the earlier result for a known idempotency key
}

// Results is the result of PostBatch. It is stored for a day, so it keeps only an eight-byte tag for each new
// transaction. That is enough to rebuild the ids, because the new entries are consecutive in the chain.
type Results struct {
	First  uint64   `cbor:"1,keyasint,omitempty"` // index of the first new entry
	Tags   []byte   `cbor:"2,keyasint,omitempty"` // the tag from the id of each new transaction
	Others []Result `cbor:"3,keyasint,omitempty"` // for repeated, replayed or refused drafts, or for all drafts if the batch is Full
}

const tagBytes = 8

// Rows returns one result for each draft, in the order of the drafts.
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

// PostBatch books drafts in order, so each draft sees the balances that the earlier ones left. If a draft of an atomic
// batch is refused, the whole batch gets that rejection, and the detail "index" identifies the draft.
var PostBatch = fsm.Command[Batch, Results]{
	Name: "book.post_batch/1", Since: 2, Rejects: postingRejections.And(fsm.ErrKeyReused),
	Words: fsm.Words{Title: "Batch of transactions"},
}

func postBatch(ctx *fsm.Context, b Batch) (Results, error) {
	results := Results{First: ledger.Size(ctx)}
	err := withPostingContext(ctx, func(c *postingContext) error {
		preloading := c.startPreloading(b.Drafts)
		defer preloading.Stop()
		for i := range b.Drafts {
			preloading.Reach(i)
			done, replayed, err := c.postBatchRow(&b.Drafts[i], b.Full)
			refusal, refused := fsm.AsRejection(err)
			if refused && b.Atomic {
				return refusal.With(fsm.Number("index", int64(i)))
			} else if err != nil && !refused {
				return err
			}
			if b.Full && !refused {
				results.Others = append(results.Others, Result{Repeated: done.Repeated, Place: uint64(i), Booked: new(done), Replayed: replayed})
				continue
			}
			if refused || done.Repeated || replayed {
				results.Others = append(results.Others, Result{ID: done.ID, Repeated: done.Repeated, Refusal: refusal, Place: uint64(i), Replayed: replayed})
				continue
			}
			tag := c.posted.Tag()
			results.Tags = append(results.Tags, tag[:]...)
		}
		return nil
	})
	return results, err
}

// postBatchRow books one draft of a batch. If the draft has an idempotency key (Draft.Once) that was seen before, it
// returns the earlier result instead. A rejection is not remembered, so a refused draft can be retried, like a refused
// request.
func (c *postingContext) postBatchRow(d *Draft, full bool) (done Booked, replayed bool, err error) {
	if d.Once == nil && full {
		done, err = c.post(d)
		return done, false, err
	}
	if d.Once == nil {
		done, err = c.bookWithoutIDs(d, ledger.Transaction{})
		return done, false, err
	}
	kept := new(Booked)
	replayed, err = c.ctx.Recall(d.Once, kept)
	if replayed || err != nil {
		return *kept, replayed, err
	}
	*kept, err = c.post(d)
	if err == nil {
		c.ctx.Remember(d.Once, kept)
	}
	return *kept, false, err
}
