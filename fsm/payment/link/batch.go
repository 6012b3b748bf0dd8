package link

import (
	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// ErrBatchState refuses what cannot be done with a batch now. Its detail "reason" says why.
var ErrBatchState = fsm.Reject(fsm.Conflict, "invalid_batch_state")

func refuseBatch(reason string) error { return ErrBatchState.With(fsm.Text("reason", reason)) }

// BatchStatus says how far a batch is on its way.
type BatchStatus string

// The states of a batch.
const (
	Made      BatchStatus = "made"      // the bank has no byte of it
	Sending   BatchStatus = "sending"   // one upload is being written, may be renamed, or has been
	Sent      BatchStatus = "sent"      // that upload is gone
	Confirmed BatchStatus = "confirmed" // a status report or a debit shows that the bank has it
	Exported  BatchStatus = "exported"  // a person has written it out before it left, so the link never sends it
)

// Batch is a payment.Batch that the link has made. A batch that a person has made has no such row.
type Batch struct {
	Tenant  string      `cbor:"1,keyasint"`
	Number  uint64      `cbor:"2,keyasint"`
	Status  BatchStatus `cbor:"3,keyasint"`
	Count   int64       `cbor:"4,keyasint"`            // of the payouts in its file
	At      store.Time  `cbor:"5,keyasint"`            // since when it has this status, by the leader's clock
	Epoch   uint32      `cbor:"6,keyasint,omitempty"`  // the only one in which it may leave
	Resends uint64      `cbor:"7,keyasint,omitempty"`  // how often a person has asked for that
	SHA256  Hash        `cbor:"8,keyasint,omitempty"`  // of its file before encryption, from the first upload on
	Part    string      `cbor:"9,keyasint,omitempty"`  // the name of the upload, while it is Sending
	Name    string      `cbor:"10,keyasint,omitempty"` // which that upload gets
	Over    bool        `cbor:"11,keyasint,omitempty"` // see IsOver
	// Progress is that of its upload. A batch that is Sent keeps it, and the bank may lack it unless that is Whole.
	Progress Progress `cbor:"12,keyasint,omitempty" since:"4"`
	Format   string   `cbor:"13,keyasint,omitempty" since:"4"` // as the link had it when the batch was made
	// DirectSize is how many bytes the upload has if it is written under Name. No file is called Part then.
	DirectSize int64 `cbor:"14,keyasint,omitempty" since:"4"`
	// WrittenOut says that a person has got its file after the link had sent it.
	WrittenOut bool `cbor:"15,keyasint,omitempty" since:"5"`
}

type batchKey = store.Pair[store.Text, store.Uint64]

func batchAt(tenant string, number uint64) batchKey {
	return store.PairOf(store.Text(tenant), store.Uint64(number))
}

var (
	batches     = store.NewTable("link.batches", func(b *Batch) batchKey { return batchAt(b.Tenant, b.Number) }).Since(3)
	unconfirmed = store.AddIndex(batches, "unconfirmed", func(b *Batch) (batchKey, bool) { return batchAt(b.Tenant, b.Number), b.unconfirmed() })
)

// BatchOf returns a batch of the link.
func BatchOf(r store.Reader, tenant string, number uint64) (Batch, bool) {
	return batches.Get(r, batchAt(tenant, number))
}

// LatestBatches returns up to so many, the newest first.
func LatestBatches(r store.Reader, tenant string, most int) []Batch {
	latest, _ := store.Collect(batches.ScanIn(store.Descending, r, store.Text(tenant), nil), most)
	return latest
}

// Unconfirmed lists the batches for which an answer of the bank is awaited, the oldest first.
func Unconfirmed(r store.Reader, tenant string) (all []Batch) {
	for _, b := range unconfirmed.Scan(r, store.Text(tenant), nil) {
		all = append(all, b)
	}
	return all
}

// Outgoing lists the batches that the link has yet to send, the oldest first.
func Outgoing(r store.Reader, tenant string) (all []Batch) {
	for _, b := range Unconfirmed(r, tenant) {
		if b.outgoing(r) {
			all = append(all, b)
		}
	}
	return all
}

func (b *Batch) unconfirmed() bool { return b.Status != Confirmed && b.Status != Exported && !b.Over }

func (b *Batch) outgoing(r store.Reader) bool {
	awaitsDelivery := b.Status == Made || b.Status == Sending
	return awaitsDelivery && b.Epoch == Epoch(r)
}

// become stores the batch in a status without an upload.
func (b *Batch) become(ctx *fsm.Context, status BatchStatus) {
	b.Status = status
	b.Part = ""
	b.DirectSize = 0
	if status != Sent {
		b.Progress = Whole
	}
	b.At = ctx.Clock
	batches.Put(ctx, *b)
}

func (b *Batch) hasPayout(r store.Reader, fits func(*payment.Payment) bool) bool {
	for _, p := range payment.InBatch(r, b.Tenant, b.Number) {
		if fits(&p) {
			return true
		}
	}
	return false
}

// UnderWay reports whether a payout of the batch still depends on the bank.
func (b *Batch) UnderWay(r store.Reader) bool {
	return b.hasPayout(r, func(p *payment.Payment) bool { return p.Status == payment.Submitted })
}

// IsOver reports whether all payouts of the batch have ended, and none by a debit. Nobody waits for it then.
// A batch that a restore has lost with all its payouts is not over, because they may be ordered again.
func (b *Batch) IsOver(r store.Reader) bool {
	return !b.UnderWay(r) && !b.Debited(r) && b.hasPayout(r, func(*payment.Payment) bool { return true })
}

// Debited reports whether a statement has shown a payout of the batch.
func (b *Batch) Debited(r store.Reader) bool {
	return b.hasPayout(r, func(p *payment.Payment) bool {
		if p.External == "" {
			return false
		}
		_, stated := payment.LineOf(r, b.Tenant, p.External)
		return stated
	})
}

// CheckPayouts refuses a batch whose file would pay what is paid, given back, or not in the books.
func (b *Batch) CheckPayouts(r store.Reader) error {
	var submitted int64
	for _, p := range payment.InBatch(r, b.Tenant, b.Number) {
		if p.Status == payment.Submitted {
			submitted++
		}
	}
	if submitted != b.Count {
		return refuseBatch("its file has payouts that are settled, failed or not in the books; end the others by a CSV of outcomes")
	}
	return nil
}
