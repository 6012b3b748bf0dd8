package link

import (
	"cmp"
	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// MaxLost is how many lost batches one Start takes.
const MaxLost = 5000

// Lost describes the copy of a batch that a restore has lost, and that payment.ResumeExports has entered.
type Lost struct {
	Number uint64 `cbor:"1,keyasint"`
	Count  int64  `cbor:"2,keyasint"`
	SHA256 Hash   `cbor:"3,keyasint"`
}

// batch returns the row of a lost batch that has none. It counts as sent. The copy is written before
// the upload, so the bank may not have it, and its silence then raises the alarm.
func (l Lost) batch(ctx *fsm.Context, tenant string) (b Batch, isLost bool) {
	entered, _ := payment.BatchOf(ctx, tenant, l.Number)
	if !entered.Forgotten || !l.SHA256.Valid() || batches.Has(ctx, batchAt(tenant, l.Number)) {
		return Batch{}, false
	}
	b = Batch{Tenant: tenant, Number: l.Number, Status: Sent, Count: l.Count, At: ctx.Clock, SHA256: l.SHA256}
	reported := func(p *payment.Payment) bool { return p.Out.Taken != "" || p.Out.Doubt != "" }
	if b.hasPayout(ctx, reported) || b.Debited(ctx) {
		b.Status = Confirmed
	}
	return b, true
}

// Resending is the input of Resend.
type Resending struct {
	Tenant string `cbor:"1,keyasint"`
	Number uint64 `cbor:"2,keyasint"`
	// Resends and Epoch keep an approval from counting twice, or after a restore.
	Resends uint64 `cbor:"3,keyasint,omitempty"`
	Epoch   uint32 `cbor:"4,keyasint,omitempty"`
}

// Resend lets a batch leave once more, with the same content, as soon as the link runs.
var Resend = fsm.Command[Resending, Batch]{
	Name: "link.resend/1", Since: 3, Rejects: ofLink.And(ErrChanged, ErrBatchState),
	Words: fsm.Words{
		RequestTitle: "Resending of a payout batch",
		Act:          "let the bank link of {Tenant} send batch {Number} again",
		Group:        "money",
	},
	Guard: fsm.Guard[Resending]{Operators: fsm.Always[Resending]},
}

func resend(ctx *fsm.Context, c Resending) (Batch, error) {
	if _, err := linkFor(ctx, fsm.Operator, c.Tenant); err != nil {
		return Batch{}, err
	}
	b, known := BatchOf(ctx, c.Tenant, c.Number)
	_, isRequeued := payment.RefusalOf(ctx, c.Tenant, c.Number)
	switch {
	case isRequeued:
		return Batch{}, refuseBatch("its payouts were requeued, and leave in another batch")
	case !known:
		return Batch{}, refuseBatch("the link has not made it, or a restore has lost it and the link was not started since")
	case b.Status == Exported:
		return Batch{}, refuseBatch("a person has written it out, so the link never sends it")
	case b.Count == 0:
		return Batch{}, ErrEmptyBatch
	case b.outgoing(ctx):
		return Batch{}, refuseBatch("the link has yet to send it")
	case c.Resends != b.Resends || c.Epoch != Epoch(ctx):
		return Batch{}, ErrChanged
	}
	stops := b.Stops(ctx) // The link has outdated checks repeated before the upload.
	if err := cmp.Or(b.CheckPayouts(ctx), refuseStopped(&stops)); err != nil {
		return Batch{}, err
	}
	for _, p := range payment.InBatch(ctx, c.Tenant, c.Number) {
		ctx.NoteObject(p.Show())
	}
	b.Resends++
	b.Epoch = c.Epoch
	b.become(ctx, Made)
	return b, nil
}

// MayHaveLostResend reports whether a batch may be the link's, and is older than a restore.
func MayHaveLostResend(r store.Reader, tenant string, number uint64) bool {
	b, known := BatchOf(r, tenant, number)
	if known {
		return b.Epoch != Epoch(r)
	}
	entered, _ := payment.BatchOf(r, tenant, number)
	return entered.Forgotten && links.Has(r, store.Text(tenant))
}

// countCopies takes no batch from before version 5 as sent once, because nothing has recorded who wrote it out.
func countCopies(ctx *fsm.Context, c *payment.Copies) error {
	b, _ := BatchOf(ctx, c.Tenant, c.Batch)
	made, _ := payment.BatchOf(ctx, c.Tenant, c.Batch)
	c.Resent = b.Resends > 0
	c.MayHaveLostResend = MayHaveLostResend(ctx, c.Tenant, c.Batch)
	onlyLinkHadIt := b.SHA256 != "" && b.Status != Exported && !b.WrittenOut && !legacyHidesCopies(made.Version)
	c.SentOnce = onlyLinkHadIt && !c.Resent && !c.MayHaveLostResend
	c.AwaitsUpload = b.outgoing(ctx)
	c.Rewritten = b.WrittenOut || b.Status == Exported && b.SHA256 != ""
	return nil
}

// endRequeued ends the wait for the bank's answer to a batch whose payouts have returned to the queue.
func endRequeued(ctx *fsm.Context, c payment.Requeuing) error {
	b, known := BatchOf(ctx, c.Tenant, c.Number)
	if known {
		b.Over = true
		batches.Put(ctx, b)
	}
	return nil
}

// WriteOut comes before a person gets the file of a batch. A batch that is only made is theirs from
// then on. One whose upload may be renamed at any moment is refused.
var WriteOut = fsm.Command[Numbered, Batch]{
	Name: "link.write_out/1", Since: 3, Rejects: ofLink.And(ErrBatchState),
	Words: fsm.Words{Act: "take batch {Number} of {Tenant} from the bank link", Group: "money"},
}

func writeOut(ctx *fsm.Context, c Numbered) (Batch, error) {
	if _, err := linkFor(ctx, fsm.Operator, c.Tenant); err != nil {
		return Batch{}, err
	}
	b, _ := BatchOf(ctx, c.Tenant, c.Number)
	if b.Status == Sending && b.outgoing(ctx) {
		return Batch{}, refuseBatch("the link is sending it, and the bank may have it")
	}
	if b.Status != Made {
		b.noteCopy(ctx)
		return b, nil
	}
	if err := b.CheckStops(ctx); err != nil {
		return Batch{}, err
	}
	b.become(ctx, Exported)
	return b, nil
}

// NoteCopy comes before a person gets the file of a batch that the link has sent, so that the batch no longer counts
// as sent once. It works while writes are frozen, because people may need the file most then.
var NoteCopy = fsm.Command[Numbered, fsm.Nothing]{
	Name: "link.note_copy/1", Since: 5, System: true, Rejects: ofLink,
	Words: fsm.Words{Act: "take a copy of batch {Number} of {Tenant}, which the bank link has sent", Group: "money"},
}

func noteCopy(ctx *fsm.Context, c Numbered) (fsm.Nothing, error) {
	if _, err := linkFor(ctx, fsm.Operator, c.Tenant); err != nil {
		return fsm.Nothing{}, err
	}
	b, _ := BatchOf(ctx, c.Tenant, c.Number)
	b.noteCopy(ctx)
	return fsm.Nothing{}, nil
}

func (b *Batch) noteCopy(ctx *fsm.Context) {
	if !legacyHidesCopies(ctx.Version) && b.Number != 0 {
		b.WrittenOut = true
		batches.Put(ctx, *b)
	}
}
