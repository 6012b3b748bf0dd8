package fsm

import "coffer/store"

// Once names a part of a request, such as a row of a batch, as a request of its own is named. The two
// share their ids, so a client can repeat alone what it first sent as a part, and the other way round.
type Once struct {
	ID       RequestID `cbor:"1,keyasint"`
	BodyHash [32]byte  `cbor:"2,keyasint"`
}

// Recall decodes the result that is remembered for a part. It is false for a part that is new, and
// ErrKeyReused if the id stands for something else.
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

// Remember keeps the result of a part for as long as that of a request. It is forgotten if the command is refused.
func (ctx *Context) Remember(part *Once, result any) {
	request := Request{RequestID: part.ID, BodyHash: part.BodyHash}
	remember(ctx, &request, ctx.elapsed, Outcome{Index: ctx.Index, Result: store.Encode(result)})
}
