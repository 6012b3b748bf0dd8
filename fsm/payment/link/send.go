package link

import (
	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// Operator is the actor as which the link does what otherwise a person does: exports and imports.
var Operator = fsm.Actor{Kind: fsm.Operator, ID: "bank-link"}

// Making is the input of MakeBatch.
type Making struct {
	Link Ref        `cbor:"1,keyasint"`
	Only []store.ID `cbor:"2,keyasint,omitempty"` // see payment.Export
	Date store.Time `cbor:"3,keyasint,omitempty"`
}

// MakeBatch exports payouts, and makes their batch the link's in the same step.
var MakeBatch = fsm.Command[Making, Batch]{
	Name: "link.make_batch/1", Since: 3, Audited: true, Rejects: ofWork.And(payment.ErrNothingApproved),
}

func makeBatch(ctx *fsm.Context, c Making) (Batch, error) {
	l, err := workOn(ctx, c.Link)
	if err != nil {
		return Batch{}, err
	}
	export := payment.Export{Tenant: c.Link.Tenant, Only: c.Only, Date: c.Date}
	result, err := ctx.Perform(Operator, payment.ExportPayouts.Name, store.Encode(&export))
	if err != nil {
		return Batch{}, err
	}
	var exported payment.Batch
	if err := store.Decode(result, &exported); err != nil {
		return Batch{}, err
	}
	b := Batch{Tenant: exported.Tenant, Number: exported.Number, Count: exported.Count, Epoch: l.Epoch}
	b.become(ctx, Made)
	return b, nil
}

// longestName is how many bytes the name of an upload may have.
const longestName = 255

// Upload is the input of BeginSending. Its members are those of Batch.
type Upload struct {
	Link    Ref    `cbor:"1,keyasint"`
	Number  uint64 `cbor:"2,keyasint"`
	Resends uint64 `cbor:"3,keyasint,omitempty"`
	SHA256  Hash   `cbor:"4,keyasint"`
	Part    string `cbor:"5,keyasint"`
	Name    string `cbor:"6,keyasint"`
}

// BeginSending chooses the one upload of a batch that may be renamed. This is the point of no return.
var BeginSending = fsm.Command[Upload, Batch]{
	Name: "link.begin_sending/1", Since: 3, Rejects: ofWork.And(ErrInvalid, ErrBatchState),
}

func beginSending(ctx *fsm.Context, c Upload) (Batch, error) {
	l, err := workOn(ctx, c.Link)
	if err != nil {
		return Batch{}, err
	}
	b, _ := BatchOf(ctx, c.Link.Tenant, c.Number)
	switch {
	case c.Part == "" || c.Name == "" || max(len(c.Part), len(c.Name)) > longestName || !c.SHA256.Valid():
		return Batch{}, Invalid("an upload needs two names and a hash")
	case b.Part == c.Part && b.Epoch == l.Epoch:
		return b, nil
	case b.Status != Made || b.Epoch != l.Epoch || b.Resends != c.Resends:
		return Batch{}, refuseBatch("it waits for no upload")
	case b.SHA256 != "" && b.SHA256 != c.SHA256:
		return Batch{}, refuseBatch("it was sent with another content")
	}
	if err := b.CheckPayouts(ctx); err != nil {
		return Batch{}, err
	}
	b.Status = Sending
	b.At = ctx.Clock
	b.SHA256 = c.SHA256
	b.Part = c.Part
	b.Name = c.Name
	batches.Put(ctx, b)
	return b, nil
}

// Renamed is the input of FinishSending.
type Renamed struct {
	Tenant string `cbor:"1,keyasint"`
	Number uint64 `cbor:"2,keyasint"`
	Part   string `cbor:"3,keyasint"`
}

// FinishSending records that the upload of a batch is gone. That is a fact, so it counts for a stopped
// link too. It changes nothing if the batch has moved on.
var FinishSending = fsm.Command[Renamed, fsm.Nothing]{Name: "link.finish_sending/1", Since: 3, Rejects: ofLink}

func finishSending(ctx *fsm.Context, c Renamed) (fsm.Nothing, error) {
	if _, err := linkFor(ctx, fsm.Node, c.Tenant); err != nil {
		return fsm.Nothing{}, err
	}
	b, _ := BatchOf(ctx, c.Tenant, c.Number)
	if b.Status == Sending && b.Part == c.Part {
		b.become(ctx, Sent)
	}
	return fsm.Nothing{}, nil
}

// Numbered is the input of Confirm and WriteOut.
type Numbered struct {
	Tenant string `cbor:"1,keyasint"`
	Number uint64 `cbor:"2,keyasint"`
}

// Confirm is the step of an import that has found a status report or a debit of a batch. The bank has
// the batch then, so the link does not send it any more.
var Confirm = fsm.Command[Numbered, fsm.Nothing]{Name: "link.confirm/1", Since: 3, Rejects: ofLink}

func confirm(ctx *fsm.Context, c Numbered) (fsm.Nothing, error) {
	if _, err := linkFor(ctx, fsm.Operator, c.Tenant); err != nil {
		return fsm.Nothing{}, err
	}
	b, known := BatchOf(ctx, c.Tenant, c.Number)
	if known && b.Status != Confirmed && b.Status != Exported {
		b.become(ctx, Confirmed)
	}
	return fsm.Nothing{}, nil
}
