package checkpoint

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/ledgerchain"
	"coffer/store"
)

// MaxWitnesses is how many witnesses are remembered, and how many stand below one note.
const MaxWitnesses = 16

// Rejections of cosignatures.
var (
	ErrBadCosignature = fsm.Reject(fsm.Invalid, "cosignature_invalid")
	ErrUnknown        = fsm.Reject(fsm.NotFound, "checkpoint_not_found")
)

// Witness is how far somebody outside has followed the log.
type Witness struct {
	Key        string     `cbor:"1,keyasint"` // verifier key
	Name       string     `cbor:"2,keyasint"`
	Checkpoint Signed     `cbor:"3,keyasint"` // the largest that it has cosigned; this copy is never thinned out
	At         store.Time `cbor:"4,keyasint"`
}

var witnesses = store.NewTable("checkpoint.witnesses", func(w *Witness) store.Text { return store.Text(w.Key) })

// WitnessOf returns the witness of a verifier key, if it has cosigned anything.
func WitnessOf(r store.Reader, key string) (Witness, bool) { return witnesses.Get(r, store.Text(key)) }

// Witnesses lists who has cosigned, by name.
func Witnesses(r store.Reader) []Witness {
	all, _ := store.Collect(witnesses.Scan(r, store.All{}, nil), MaxWitnesses)
	return all
}

// Covering returns the checkpoint of at least a size with the most cosignatures, the newest of those.
func Covering(r store.Reader, size uint64) (Signed, bool) {
	best, ok := Latest(r)
	for _, w := range Witnesses(r) {
		s := w.Checkpoint
		if s.Size >= size && s.Signer == best.Signer && cmp.Or(cmp.Compare(len(s.Witnesses), len(best.Witnesses)), cmp.Compare(s.Size, best.Size)) > 0 {
			best = s
		}
	}
	return best, ok && best.Size >= size
}

// Cosigned returns the newest checkpoint of at least a size that has so many cosignatures.
func Cosigned(r store.Reader, size uint64, cosignatures int) (newest Signed, found bool) {
	latest, ok := Latest(r)
	if len(latest.Witnesses) >= cosignatures {
		return latest, ok && latest.Size >= size
	}
	for _, w := range Witnesses(r) {
		if s := w.Checkpoint; s.Size >= max(size, newest.Size) && s.Signer == latest.Signer && len(s.Witnesses) >= cosignatures {
			newest, found = s, true
		}
	}
	return newest, found
}

// Cosignature is the input of Cosign.
type Cosignature struct {
	Note []byte `cbor:"1,keyasint"` // with the lines of the log and of the witness
	Key  string `cbor:"2,keyasint"` // verifier key of the witness
}

// Cosign adds a witness's signature to a checkpoint of the signer in force. That may have
// been thinned out meanwhile: files cross an air gap slowly.
var Cosign = fsm.Command[Cosignature, fsm.Nothing]{
	Name: "checkpoint.cosign/1", System: true, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrUnknown, ErrBadCosignature},
	Words: fsm.Words{Title: "Signature of a witness", Act: "add a witness’s signature to a checkpoint", Group: "books"},
}

func cosign(ctx *fsm.Context, c Cosignature) (none fsm.Nothing, err error) {
	if ctx.Actor.Kind != fsm.Node && ctx.Actor.Kind != fsm.Operator {
		return none, fsm.ErrNotPermitted
	}
	signer, _ := InForce(ctx)
	s, ok := published(ctx, signer, c.Note)
	if !ok {
		return none, ErrUnknown
	}
	name, line, ok := c.verify(signer)
	if !ok {
		return none, ErrBadCosignature
	}
	if !slices.Contains(s.Witnesses, c.Key) && len(s.Witnesses) < MaxWitnesses {
		s.Note, s.Witnesses = append(slices.Clip(s.Note), line...), append(slices.Clip(s.Witnesses), c.Key)
		notes.Put(ctx, s)
	}
	for _, other := range Witnesses(ctx) {
		if other.Checkpoint.Size == s.Size && slices.Contains(s.Witnesses, other.Key) {
			other.Checkpoint = s
			witnesses.Put(ctx, other)
		}
	}
	remember(ctx, Witness{Key: c.Key, Name: name, Checkpoint: s, At: ctx.Now})
	return none, nil
}

// published returns the stored checkpoint of a note, or makes one anew that was thinned out.
func published(ctx *fsm.Context, signer Signer, note []byte) (Signed, bool) {
	given, err := signer.open(note)
	if err != nil {
		return Signed{}, false
	}
	if stored, ok := At(ctx, given.Size); ok {
		return stored, stored.Signer == given.Signer && stored.Root == given.Root
	}
	h, _ := heads.Get(ctx, onlyHead)
	given.At = h.Kept
	return given, given.Size < h.Thinned && given.CheckExtended(ctx, ledgerchain.StoredTiles{State: ctx}) == nil
}

// verify returns the name and the signature line of the witness.
func (c Cosignature) verify(signer Signer) (name, line string, ok bool) {
	log, err := ledgerchain.NewVerifier(signer.LogKey())
	witness, malformed := ledgerchain.NewVerifier(c.Key)
	if err != nil || malformed != nil {
		return "", "", false
	}
	opened, err := ledgerchain.OpenCheckpoint(c.Note, log, witness)
	if err != nil {
		return "", "", false
	}
	for _, s := range opened.Note.Sigs {
		if _, err := ledgerchain.CosignatureTime(s); err == nil && s.Name == witness.Name() && s.Hash == witness.KeyHash() {
			return s.Name, signatureLine(s.Name, s.Base64), true
		}
	}
	return "", "", false
}

// remember moves a witness forward. One too many replaces the one that is silent the longest.
func remember(ctx *fsm.Context, w Witness) {
	before, known := WitnessOf(ctx, w.Key)
	if before.Checkpoint.Size > w.Checkpoint.Size {
		return
	}
	if all := Witnesses(ctx); !known && len(all) == MaxWitnesses {
		silent := slices.MinFunc(all, func(a, b Witness) int { return cmp.Compare(a.At, b.At) })
		witnesses.Delete(ctx, store.Text(silent.Key))
	}
	witnesses.Put(ctx, w)
}
