package checkpoint

import (
	"coffer/fsm"
	"coffer/ledgerchain"
	"coffer/store"
)

// Rejections of checkpoints.
var (
	ErrBadNote   = fsm.Reject(fsm.Invalid, "checkpoint_invalid")
	ErrOtherKeys = fsm.Reject(fsm.Conflict, "audit_keys_differ")
	ErrNewEpoch  = fsm.Reject(fsm.Conflict, "origin_required")
	ErrOutdated  = fsm.Reject(fsm.Conflict, "checkpoint_outdated")
	// ErrOtherTree tells a node that its state is not the signer's: it must stop serving.
	ErrOtherTree = fsm.Reject(fsm.Conflict, "checkpoint_of_another_tree")
)

// Publication is the input of Publish.
type Publication struct {
	Note []byte `cbor:"1,keyasint"`
	// Tree is the compact form of what is signed. With it a node hashes only the entries since.
	Tree []byte `cbor:"2,keyasint"`
	Keys Keys   `cbor:"3,keyasint"`
}

// Publish stores a checkpoint that fits this node's own tree. The first one puts its keys
// in force; one that is there already keeps its cosignatures.
var Publish = fsm.Command[Publication, fsm.Nothing]{
	Name: "checkpoint.publish/1", System: true,
	Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrBadNote, ErrOtherKeys, ErrNewEpoch, ErrOutdated, ErrOtherTree},
	Words:   fsm.Words{Title: "New checkpoint", Act: "publish a checkpoint", Group: "books"},
}

// Due tells that the tree has grown since the latest checkpoint, or has another signer.
func Due(r store.Reader) bool {
	latest, ok := Latest(r)
	return !ok || latest.Size != ledgerchain.Size(r) || signers.Has(r, store.Uint64(latest.Signer+1))
}

// longestTail is how many entries a checkpoint may be behind when it is applied.
const longestTail = 1 << 18

func publish(ctx *fsm.Context, c Publication) (none fsm.Nothing, err error) {
	if ctx.Actor.Kind != fsm.Node {
		return none, fsm.ErrNotPermitted
	}
	signer, err := SignerFor(ctx, c.Keys)
	if err != nil {
		return none, err
	}
	signed, err := signer.open(c.Note)
	tree, malformed := ledgerchain.ParseTree(c.Tree)
	if err != nil || malformed != nil || tree.Size() != signed.Size || tree.Root() != signed.Root {
		return none, ErrBadNote
	}
	if signed.Size < max(signer.From, ledgerchain.Journal().First(ctx)) || signed.Size+longestTail < ledgerchain.Size(ctx) {
		return none, ErrOutdated
	}
	if !ledgerchain.IsPrefix(ctx, tree) {
		ctx.Diverged()
		return none, ErrOtherTree
	}
	if !signers.Has(ctx, store.Uint64(signer.Number)) {
		signer.Since = ctx.Now
		signers.Put(ctx, signer)
	}
	if known, _ := At(ctx, signed.Size); known.Signer != signer.Number {
		signed.At = ctx.Now
		keep(ctx, signed)
	}
	return none, nil
}
