package escrow

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Purpose is that of the uploads which may become evidence.
const Purpose = "evidence"

// MaxEvidence is how many files one side may have in one dispute.
const MaxEvidence = 20

// ErrTooMuchEvidence refuses one more.
var ErrTooMuchEvidence = fsm.Reject(fsm.Conflict, "too_much_evidence")

// Evidence is a file in a dispute.
type Evidence struct {
	File        store.ID   `cbor:"1,keyasint"`
	Contract    store.ID   `cbor:"2,keyasint"`
	Side        Side       `cbor:"3,keyasint"`
	Uploader    store.ID   `cbor:"4,keyasint"` // under whose key the texts are
	Name        string     `cbor:"5,keyasint,omitempty"`
	Description string     `cbor:"6,keyasint,omitempty"`
	Media       string     `cbor:"7,keyasint"`
	Size        uint64     `cbor:"8,keyasint"`
	Digest      string     `cbor:"9,keyasint"` // SHA-256 in hex; the history keeps it for good
	CreatedAt   store.Time `cbor:"10,keyasint"`
}

var (
	evidence   = store.NewTable("escrow.evidence", func(e *Evidence) store.ID { return e.File })
	byContract = store.AddIndex(evidence, "contract", func(e *Evidence) (store.Pair[store.ID, store.Newest], bool) {
		return store.PairOf(e.Contract, store.Newest(e.CreatedAt)), true
	})
)

// EvidenceOf visits the files of all disputes of a contract, newest first.
func EvidenceOf(r store.Reader, contract store.ID, after store.Cursor) iter.Seq2[store.Cursor, Evidence] {
	return byContract.Scan(r, contract, after)
}

// Evidence returns one of the contract's files.
func (c *Contract) Evidence(r store.Reader, id store.ID) (Evidence, error) {
	if e, ok := evidence.Get(r, id); ok && e.Contract == c.ID {
		return e, nil
	}
	return Evidence{}, ErrNotFound
}

// TakesEvidence says why a side may add no file now. The door asks before it uploads one.
func (c *Contract) TakesEvidence(r store.Reader, side Side) error {
	if err := c.allows(history.EvidenceAdded, side); err != nil {
		return err
	}
	count := 0
	for _, e := range EvidenceOf(r, c.ID, nil) {
		if e.CreatedAt < c.Dispute.OpenedAt {
			break
		}
		if e.Side == side {
			count++
		}
	}
	if count >= MaxEvidence {
		return ErrTooMuchEvidence.With(fsm.Number("limit", MaxEvidence))
	}
	return nil
}

// Exhibit is the input of AddEvidence.
type Exhibit struct {
	ID          store.ID `cbor:"1,keyasint"`
	File        store.ID `cbor:"2,keyasint"` // a whole upload of the actor
	Digest      string   `cbor:"3,keyasint"`
	Description string   `cbor:"4,keyasint,omitempty"` // encrypted
}

// AddEvidence keeps an upload with an open dispute.
var AddEvidence = fsm.Command[Exhibit, Evidence]{
	Name: "escrow.add_evidence/1", Rejects: rejectionsOf(rbac.HandleEvidence).And(ErrTooMuchEvidence, file.ErrNoFile),
	Words: fsm.Words{Act: "add evidence to contract {contract:ID}", Group: "customers"},
}

func addEvidence(ctx *fsm.Context, in Exhibit) (Evidence, error) {
	c, side, err := reach(ctx, rbac.HandleEvidence, in.ID)
	if err != nil {
		return Evidence{}, err
	}
	if err := c.TakesEvidence(ctx, side); err != nil {
		return Evidence{}, err
	}
	if err := file.Keep(ctx, store.ID(ctx.Actor.ID), Purpose, in.File); err != nil {
		return Evidence{}, err
	}
	f, _ := file.Get(ctx, identity.VirtuOZ, in.File)
	e := Evidence{
		File: f.ID, Contract: c.ID, Side: side, Uploader: f.Owner, Name: f.Name, Description: in.Description,
		Media: f.Media, Size: f.Size, Digest: in.Digest, CreatedAt: ctx.Now,
	}
	evidence.Put(ctx, e)
	c.advance(ctx, history.EvidenceAdded, 0, e.facts()...)
	return e, nil
}

// Removal is the input of DeleteEvidence.
type Removal struct {
	ID   store.ID `cbor:"1,keyasint"`
	File store.ID `cbor:"2,keyasint"`
}

// DeleteEvidence destroys a file of the open dispute, for its uploader or for staff.
var DeleteEvidence = fsm.Command[Removal, Evidence]{
	Name: "escrow.delete_evidence/1", Rejects: rejectionsOf(rbac.HandleEvidence),
	Words: fsm.Words{Act: "delete evidence of contract {contract:ID}", Group: "customers"},
}

func deleteEvidence(ctx *fsm.Context, in Removal) (Evidence, error) {
	c, side, err := begin(ctx, rbac.HandleEvidence, in.ID, history.EvidenceDeleted)
	if err != nil {
		return Evidence{}, err
	}
	e, err := c.Evidence(ctx, in.File)
	switch {
	case err != nil:
		return Evidence{}, err
	case side != Staff && side != e.Side:
		return Evidence{}, identity.ErrForbidden
	case e.CreatedAt < c.Dispute.OpenedAt: // its own dispute is closed
		return Evidence{}, member.InState(c.Status)
	}
	file.Discard(ctx, e.File)
	evidence.Delete(ctx, e.File)
	c.advance(ctx, history.EvidenceDeleted, 0, e.facts()...)
	return e, nil
}

func (e *Evidence) facts() []fsm.Detail {
	return []fsm.Detail{fsm.Text("file_id", string(e.File)), fsm.Text("sha256", e.Digest)}
}
