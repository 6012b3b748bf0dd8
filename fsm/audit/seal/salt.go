package seal

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/store"
)

// ErrSaltUsed answers a salt that the chain has, or has had.
var ErrSaltUsed = fsm.Reject(fsm.Conflict, "salt_used")

// rotation is an entry of kind salt-rotate.
type rotation struct {
	Height uint64             `cbor:"1,keyasint"`
	Next   ledgerchain.SaltID `cbor:"2,keyasint"`
}

var rotations = store.NewTable("seal.rotations", func(r *rotation) store.Uint64 { return store.Uint64(r.Height) })

// Salts names all salts of the chain, from the first to the one in use.
func Salts(r store.Reader) (ids []ledgerchain.SaltID) {
	if cluster, founded := fsm.ClusterOf(r); founded {
		ids = append(ids, cluster.SaltID)
	}
	for _, done := range rotations.Scan(r, store.All{}, nil) {
		ids = append(ids, done.Next)
	}
	return ids
}

// NextSalt is the input of RotateSalt.
type NextSalt struct {
	ID string `cbor:"1,keyasint"` // eight hexadecimal digits
}

// RotateSalt lets the chain go on under another salt. Every node that lacks it stops here.
var RotateSalt = fsm.Command[NextSalt, Appended]{
	Name: "seal.rotate_salt/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrSaltUsed, ledger.ErrUnfounded},
	Words: fsm.Words{RequestTitle: "New HMAC key of the hash chain", Act: "replace the salt of the hash chain", Group: "books"},
}

func rotateSalt(ctx *fsm.Context, c NextSalt) (Appended, error) {
	next, err := ledgerchain.ParseSaltID(c.ID)
	if ctx.Actor.Kind != fsm.Operator || err != nil {
		return Appended{}, fsm.ErrNotPermitted
	}
	if slices.Contains(Salts(ctx), next) {
		return Appended{}, ErrSaltUsed.With(fsm.Text("name", c.ID))
	}
	if err := RotateSalt.Agreed(ctx, c); err != nil {
		return Appended{}, err
	}
	ctx.NoteChange("hash chain", "", fmt.Sprint("salt ", len(Salts(ctx))+1), c.ID)
	if ctx.Approver == fsm.AnyApprover { // A mere request must not stop a node that lacks the salt.
		return Appended{}, nil
	}
	posted, err := ledger.AppendRotation(ctx, next)
	if err != nil {
		return Appended{}, err
	}
	rotations.Put(ctx, rotation{Height: posted.Height, Next: next})
	return Appended{posted.Entry()}, nil
}
