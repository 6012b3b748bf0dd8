package link

import "coffer/fsm"

// Progress says how far an upload has been written.
type Progress string

// The steps of an upload.
const (
	Whole     Progress = ""          // it may be renamed
	Writing   Progress = "writing"   // the bank may have any part of it
	Cancelled Progress = "cancelled" // the same, and it will never be renamed
)

// maxNameBytes is how long the name of an upload may be.
const maxNameBytes = 255

// Upload is the input of BeginUpload and BeginSending. Its members are those of Batch.
type Upload struct {
	Link    Ref    `cbor:"1,keyasint"`
	Number  uint64 `cbor:"2,keyasint"`
	Resends uint64 `cbor:"3,keyasint,omitempty"`
	SHA256  Hash   `cbor:"4,keyasint"`
	Part    string `cbor:"5,keyasint"`
	Name    string `cbor:"6,keyasint"`
	// Count keeps a file from leaving that was written before Recheck took payouts out.
	Count      int64 `cbor:"7,keyasint,omitempty" since:"4"`
	DirectSize int64 `cbor:"8,keyasint,omitempty" since:"4"`
}

// BeginUpload chooses the one file at the bank into which a batch may be written. It comes before the
// first byte, because some banks take a file whatever its name is.
var BeginUpload = fsm.Command[Upload, Batch]{
	Name: "link.begin_upload/1", Since: 4, Rejects: ofWork.And(ErrInvalid, ErrBatchState),
}

func beginUpload(ctx *fsm.Context, c Upload) (Batch, error) { return recordUpload(ctx, c, Writing) }

// BeginSending says that an upload is whole, and is the one that may be renamed. This is the point of no return.
var BeginSending = fsm.Command[Upload, Batch]{
	Name: "link.begin_sending/1", Since: 3, Rejects: ofWork.And(ErrInvalid, ErrBatchState),
}

func beginSending(ctx *fsm.Context, c Upload) (Batch, error) { return recordUpload(ctx, c, Whole) }

func recordUpload(ctx *fsm.Context, c Upload, progress Progress) (Batch, error) {
	l, err := workOn(ctx, c.Link)
	if err != nil {
		return Batch{}, err
	}
	b, _ := BatchOf(ctx, c.Link.Tenant, c.Number)
	isChosen := b.Part == c.Part && b.Epoch == l.Epoch
	isBeingWritten := isChosen && b.Progress == Writing
	awaitsUpload := b.Status == Made && b.Epoch == l.Epoch && b.Resends == c.Resends
	switch {
	case c.Part == "" || c.Name == "" || max(len(c.Part), len(c.Name)) > maxNameBytes || !c.SHA256.Valid():
		return Batch{}, Invalid("an upload needs two names and a hash")
	case isChosen && b.Progress == progress:
		return b, nil
	case !awaitsUpload && !isBeingWritten:
		return Batch{}, refuseBatch("it waits for no upload")
	case c.Count != 0 && c.Count != b.Count:
		return Batch{}, refuseBatch("payouts were taken out of it since its file was written")
	case b.SHA256 != "" && b.SHA256 != c.SHA256:
		return Batch{}, refuseBatch("it was sent with another content")
	}
	if err := b.CheckPayouts(ctx); err != nil {
		return Batch{}, err
	}
	if awaitsUpload {
		if err := b.CheckStops(ctx); err != nil {
			return Batch{}, err
		}
	}
	b.Status = Sending
	b.DirectSize = c.DirectSize
	b.Progress = progress
	b.At = ctx.Clock
	b.SHA256 = c.SHA256
	b.Part = c.Part
	b.Name = c.Name
	batches.Put(ctx, b)
	return b, nil
}

// Renamed names one upload of a batch. It is the input of the commands that end an upload. They state
// facts, so they count for a stopped link too, and they change nothing if the batch has moved on.
type Renamed struct {
	Tenant string `cbor:"1,keyasint"`
	Number uint64 `cbor:"2,keyasint"`
	Part   string `cbor:"3,keyasint"`
	// Whole tells FinishSending that a direct upload has arrived in full.
	Whole bool `cbor:"4,keyasint,omitempty" since:"4"`
	// Unwritten tells RetryUpload that no upload of the batch has ever had a byte, so its content may still change.
	Unwritten bool `cbor:"5,keyasint,omitempty" since:"4"`
}

// batch returns the batch, and whether this upload is still the one that it is being sent with.
func (c Renamed) batch(ctx *fsm.Context) (b Batch, isCurrent bool, err error) {
	if _, err := linkFor(ctx, fsm.Node, c.Tenant); err != nil {
		return Batch{}, false, err
	}
	b, _ = BatchOf(ctx, c.Tenant, c.Number)
	return b, b.Status == Sending && b.Part == c.Part, nil
}

// FinishSending records that the upload of a batch is gone, or out of the link's reach.
var FinishSending = fsm.Command[Renamed, fsm.Nothing]{Name: "link.finish_sending/1", Since: 3, Rejects: ofLink}

func finishSending(ctx *fsm.Context, c Renamed) (fsm.Nothing, error) {
	b, isCurrent, err := c.batch(ctx)
	if c.Whole {
		b.Progress = Whole
	}
	if isCurrent {
		b.become(ctx, Sent)
	}
	return fsm.Nothing{}, err
}

// CancelUpload makes sure that no former leader finishes an upload that is being written. The caller may
// remove the file only if the batch that is returned has that upload as Cancelled.
var CancelUpload = fsm.Command[Renamed, Batch]{Name: "link.cancel_upload/1", Since: 4, Rejects: ofLink}

func cancelUpload(ctx *fsm.Context, c Renamed) (Batch, error) {
	b, isCurrent, err := c.batch(ctx)
	if isCurrent && b.Progress == Writing {
		b.Progress = Cancelled
		batches.Put(ctx, b)
	}
	return b, err
}

// RetryUpload records that the link has removed a cancelled upload itself. The bank has not taken
// it then, so the batch waits for a new one.
var RetryUpload = fsm.Command[Renamed, Batch]{Name: "link.retry_upload/1", Since: 4, Rejects: ofLink}

func retryUpload(ctx *fsm.Context, c Renamed) (Batch, error) {
	b, isCurrent, err := c.batch(ctx)
	if !isCurrent || b.Progress != Cancelled {
		return b, err
	}
	if c.Unwritten {
		b.SHA256 = ""
	}
	b.become(ctx, Made)
	return b, nil
}

// Interrupted reports whether the upload of a batch broke off, and that nobody knows how much of it the bank has.
func (b *Batch) Interrupted() bool { return b.Status == Sent && b.Progress != Whole }
