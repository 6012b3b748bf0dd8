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
	Link        Ref        `cbor:"1,keyasint"`
	Only        []store.ID `cbor:"2,keyasint,omitempty"` // see payment.Export
	Date        store.Time `cbor:"3,keyasint,omitempty"`
	Unaddressed bool       `cbor:"4,keyasint,omitempty" since:"4"`

	ACH payment.ACHExport `cbor:"5,keyasint,omitempty" since:"5"`
}

// MakeBatch exports payouts, and makes their batch the link's in the same step.
var MakeBatch = fsm.Command[Making, Batch]{
	Name: "link.make_batch/1", Since: 3, Audited: true, Rejects: ofWork.And(payment.ErrNothingApproved),
	Words: fsm.Words{Act: "export {payouts:Only} of {Link.Tenant} for the bank link", Group: "money"},
}

func makeBatch(ctx *fsm.Context, c Making) (Batch, error) {
	l, err := workOn(ctx, c.Link)
	if err != nil {
		return Batch{}, err
	}
	export := payment.Export{Tenant: c.Link.Tenant, Only: c.Only, Date: c.Date, Unaddressed: c.Unaddressed, Initiator: l.Config.Initiator, ACH: c.ACH}
	result, err := ctx.Perform(Operator, payment.ExportPayouts.Name, store.Encode(&export))
	if err != nil {
		return Batch{}, err
	}
	var exported payment.Batch
	if err := store.Decode(result, &exported); err != nil {
		return Batch{}, err
	}
	b := Batch{Tenant: exported.Tenant, Number: exported.Number, Count: exported.Count, Epoch: l.Epoch, Format: l.Config.Format}
	b.become(ctx, Made)
	return b, nil
}

// Numbered is the input of Confirm, NoteCopy, Recheck and WriteOut.
type Numbered struct {
	Tenant string `cbor:"1,keyasint"`
	Number uint64 `cbor:"2,keyasint"`
}

// Confirm is the step of an import that has found a status report or a debit of a batch. The bank has
// the batch then, so the link does not send it any more.
var Confirm = fsm.Command[Numbered, fsm.Nothing]{
	Name: "link.confirm/1", Since: 3, Rejects: ofLink,
	Words: fsm.Words{
		Title: "The bank’s receipt of a batch",
		Act:   "record that the bank has batch {Number} of {Tenant}",
		Group: "money",
	},
}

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
