package fsm

import "coffer/store"

// Once makes a part of a request idempotent, such as one row of a batch. It holds the request id and the body hash that the
// part would have as a request of its own. Parts and whole requests share one id space, so a client can retry as a single
// request what it first sent in a batch, and the other way round.
type Once struct {
	ID       RequestID `cbor:"1,keyasint"`
	BodyHash [32]byte  `cbor:"2,keyasint"`
}

// Recall decodes the remembered result of a part into result, and reports true. It reports false if the part is new. It
// returns ErrKeyReused if the id was used with a different body, and the earlier rejection if one is remembered.
func (ctx *Context) Recall(part *Once, result any) (bool, error) {
	outcome, found := ctx.machine.recalled(ctx, *part, ctx.elapsed)
	switch {
	case !found:
		return false, nil
	case outcome.Rejection != nil:
		return false, outcome.Rejection
	}
	return true, store.Decode(outcome.Result, result)
}

// Remember stores the result of a part for Recall, with the same retention as the outcome of a whole request. If the
// command is refused later, the result is rolled back with its other writes.
func (ctx *Context) Remember(part *Once, result any) {
	request := Request{RequestID: part.ID, BodyHash: part.BodyHash}
	remember(ctx, &request, ctx.elapsed, Outcome{Index: ctx.Index, Result: store.Encode(result)})
}
