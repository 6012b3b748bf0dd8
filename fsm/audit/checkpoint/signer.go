package checkpoint

import (
	"encoding/hex"
	"fmt"

	"coffer/fsm"
	"coffer/ledgerchain"
	"coffer/store"
)

// Keys are the public halves of the log key and of the snapshot key, Ed25519.
type Keys struct {
	Log      [32]byte `cbor:"1,keyasint"`
	Snapshot [32]byte `cbor:"2,keyasint"`
}

// Signer is an origin with its keys. A restore or a rotation makes the next one.
type Signer struct {
	Number   uint64     `cbor:"1,keyasint"` // from 1
	LedgerID string     `cbor:"2,keyasint"`
	Epoch    uint32     `cbor:"3,keyasint"`
	Keys     Keys       `cbor:"4,keyasint"`
	From     uint64     `cbor:"5,keyasint,omitempty"` // the smallest size that it signs
	Since    store.Time `cbor:"6,keyasint"`

	// Tag is the random end of the origin. It tells apart two restores that have got the same epoch.
	Tag string `cbor:"7,keyasint,omitempty" since:"7"`
}

const firstEpoch = 1

var signers = store.NewTable("checkpoint.signers", func(s *Signer) store.Uint64 { return store.Uint64(s.Number) })

// Origin is the first line of its checkpoints.
func (s Signer) Origin() string {
	if s.Tag == "" {
		return s.untaggedOrigin()
	}
	return s.untaggedOrigin() + "-" + s.Tag
}

func (s Signer) untaggedOrigin() string {
	if s.Epoch == firstEpoch {
		return s.LedgerID
	}
	return fmt.Sprintf("%s/e%d", s.LedgerID, s.Epoch)
}

// SnapshotName is the name under which manifests are signed.
func (s Signer) SnapshotName() string { return s.LedgerID + "/snapshot" }

// LogKey is the verifier key of checkpoints.
func (s Signer) LogKey() string { return ledgerchain.VerifierKey(s.Origin(), s.Keys.Log[:]) }

// SnapshotKey is the verifier key of manifests.
func (s Signer) SnapshotKey() string {
	return ledgerchain.VerifierKey(s.SnapshotName(), s.Keys.Snapshot[:])
}

// Signers lists all that have ever been in force, oldest first.
func Signers(r store.Reader) (all []Signer) {
	for _, s := range signers.Scan(r, store.All{}, nil) {
		all = append(all, s)
	}
	return all
}

// InForce returns the newest signer; there is none before the first checkpoint.
func InForce(r store.Reader) (Signer, bool) {
	all := Signers(r)
	if len(all) == 0 {
		return Signer{}, false
	}
	return all[len(all)-1], true
}

// NeedsOrigin tells that nothing is signed until an operator begins an origin. A restored
// state cannot know what was signed after it was saved, so every epoch needs one.
func NeedsOrigin(r store.Reader) bool {
	s, _ := InForce(r)
	return epochOf(r) > max(s.Epoch, firstEpoch)
}

// SignerFor says as whom the holder of some keys signs now, or why it must not.
func SignerFor(r store.Reader, keys Keys) (Signer, error) {
	s, ok := InForce(r)
	switch {
	case NeedsOrigin(r):
		return Signer{}, ErrNewEpoch
	case !ok:
		return nextSigner(r, keys), nil
	case s.Keys != keys:
		return Signer{}, ErrOtherKeys
	}
	return s, nil
}

// nextSigner has the tag of the signer in force, which only beginOrigin replaces.
func nextSigner(r store.Reader, keys Keys) Signer {
	last, _ := InForce(r)
	cluster, _ := fsm.ClusterOf(r)
	return Signer{Number: last.Number + 1, LedgerID: cluster.LedgerID, Epoch: epochOf(r), Keys: keys, Tag: last.Tag}
}

func epochOf(r store.Reader) uint32 {
	epoch := uint32(firstEpoch)
	for _, begun := range fsm.Restores(r) {
		epoch = max(epoch, begun.Epoch)
	}
	return epoch
}

// open verifies a note of this signer, and drops all other signatures.
func (s Signer) open(note []byte) (Signed, error) {
	log, err := ledgerchain.NewVerifier(s.LogKey())
	if err != nil {
		return Signed{}, err
	}
	c, err := ledgerchain.OpenCheckpoint(note, log)
	if err != nil {
		return Signed{}, err
	}
	own := c.Text() + "\n" + signatureLine(c.Origin, c.Note.Sigs[0].Base64)
	return Signed{Size: c.Size, Origin: c.Origin, Root: c.Root, Note: []byte(own), Signer: s.Number}, nil
}

func signatureLine(name, value string) string { return "— " + name + " " + value + "\n" }

// Show is what a second person sees of it. It leaves out the tag, which is drawn anew when a request is approved and
// would make the request stale.
func (s *Signer) Show() fsm.Object {
	return fsm.Object{Kind: "signer", ID: fmt.Sprint(s.Number), Fields: []fsm.Field{
		{Name: "origin", Value: s.untaggedOrigin()},
		{Name: "key for checkpoints", Value: hex.EncodeToString(s.Keys.Log[:])},
		{Name: "key for snapshots", Value: hex.EncodeToString(s.Keys.Snapshot[:])},
	}}
}
