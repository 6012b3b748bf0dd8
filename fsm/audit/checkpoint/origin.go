package checkpoint

import (
	"fmt"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/ledgerchain"
)

// Rejections of the operators' commands.
var (
	ErrSameEpoch = fsm.Reject(fsm.Conflict, "origin_in_force")
	ErrSameKeys  = fsm.Reject(fsm.Conflict, "audit_keys_in_force")
)

// Beginning is the input of BeginOrigin.
type Beginning struct {
	Keys Keys `cbor:"1,keyasint"`
	// Last is the text of the last checkpoint that anybody holds; empty for that of this state.
	Last string `cbor:"2,keyasint,omitempty"`
	// IsTest says that the node is a test restore, which the origin then shows.
	IsTest bool `cbor:"3,keyasint,omitempty" since:"7"`
}

// BeginOrigin lets a restored or recovered ledger sign again, under an origin that no other restore has.
// It writes the entry that names the last known checkpoint.
var BeginOrigin = fsm.Command[Beginning, Signer]{
	Name: "checkpoint.begin_origin/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrSameEpoch, ErrBadNote},
	Words: fsm.Words{RequestTitle: "New origin of checkpoints", Act: "start a new origin for checkpoints", Group: "books"},
}

func beginOrigin(ctx *fsm.Context, c Beginning) (Signer, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return Signer{}, fsm.ErrNotPermitted
	}
	if !NeedsOrigin(ctx) {
		return Signer{}, ErrSameEpoch
	}
	next := nextSigner(ctx, c.Keys)
	last, err := lastKnown(ctx, next.LedgerID, c.Last)
	if err != nil {
		return Signer{}, err
	}
	if err := BeginOrigin.Agreed(ctx, c); err != nil {
		return Signer{}, err
	}
	if !legacyOriginHasNoTag(ctx) {
		tag := fmt.Sprintf("%012x", ctx.Draw(1<<48))
		if c.IsTest {
			tag = "test" + tag
		}
		next.Tag = next.fitTag(tag)
	}
	if _, err := ledger.AppendEpoch(ctx, next.Origin(), last); err != nil {
		return Signer{}, err
	}
	return putInForce(ctx, next), nil
}

// fitTag cuts a tag so that the origin stays a valid name. Only a ledger id of over 180 bytes leaves too little room.
func (s Signer) fitTag(tag string) string {
	for tag != "" && ledgerchain.CheckLedgerID(s.untaggedOrigin()+"-"+tag) != nil {
		tag = tag[:len(tag)-1]
	}
	return tag
}

// lastKnown is the given checkpoint, which must be of this ledger and no older than the
// state's own, or else that one.
func lastKnown(ctx *fsm.Context, ledgerID, given string) (ledgerchain.Checkpoint, error) {
	own := ledgerchain.Checkpoint{Origin: ledgerID, Root: new(ledgerchain.Tree).Root()}
	if s, ok := Latest(ctx); ok {
		own = ledgerchain.Checkpoint{Origin: s.Origin, Size: s.Size, Root: s.Root}
	}
	if given == "" {
		return own, nil
	}
	c, err := ledgerchain.ParseCheckpoint(given)
	if err != nil || c.Size < own.Size || c.Origin != ledgerID && !strings.HasPrefix(c.Origin, ledgerID+"/e") {
		return c, ErrBadNote
	}
	return c, nil
}

// RotateKeys puts other keys in force. The origin stays, and so does the duty to extend its tree.
var RotateKeys = fsm.Command[Keys, Signer]{
	Name: "checkpoint.rotate_keys/1", System: true, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNewEpoch, ErrSameKeys},
	Words: fsm.Words{
		RequestTitle: "New keys for checkpoints",
		Act:          "replace the keys that sign checkpoints and snapshots",
		Group:        "books",
	},
	Guard: fsm.Guard[Keys]{Operators: fsm.Always[Keys]},
}

func rotateKeys(ctx *fsm.Context, keys Keys) (Signer, error) {
	switch s, _ := InForce(ctx); {
	case ctx.Actor.Kind != fsm.Operator:
		return Signer{}, fsm.ErrNotPermitted
	case NeedsOrigin(ctx):
		return Signer{}, ErrNewEpoch
	case s.Keys == keys:
		return Signer{}, ErrSameKeys
	}
	return putInForce(ctx, nextSigner(ctx, keys)), nil
}

func putInForce(ctx *fsm.Context, s Signer) Signer {
	s.From, s.Since = ledgerchain.Size(ctx), ctx.Now
	signers.Put(ctx, s)
	return s
}
