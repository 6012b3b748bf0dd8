package fsm

import "coffer/store"

// ErrTokenUnknown refuses to revoke a token with which no node could join anyway.
var ErrTokenUnknown = Reject(NotFound, "token_unknown")

// OpenToken describes a token that no node has used yet.
type OpenToken struct {
	Hash    store.ID
	Node    string     // empty if any node may use it
	Expires store.Time // zero for that of a planned member
	By      string
}

// OpenTokens lists the tokens with which a node could join at a time, those of planned members included.
func OpenTokens(r store.Reader, now store.Time) (open []OpenToken) {
	for _, t := range tokens.Scan(r, store.All{}, nil) {
		if now < t.Expires && t.Key == "" {
			open = append(open, OpenToken{Hash: t.Hash, Node: t.Node, Expires: t.Expires, By: t.By})
		}
	}
	for _, m := range PlannedMembers(r) {
		if m.IsExpected() {
			open = append(open, OpenToken{Hash: m.Planned.Token, Node: m.ID, By: m.AdmittedBy})
		}
	}
	return open
}

// Revocation is the input of RevokeToken.
type Revocation struct {
	Hash store.ID `cbor:"1,keyasint"`
}

// RevokeToken ends an OpenToken. A planned member goes with its token, and its name is free again.
// One operator is enough under dual control, because it only keeps a node out.
var RevokeToken = Command[Revocation, Nothing]{
	Name: "system.revoke_token/1", Since: 5, System: true, Rejects: Rejections{ErrNotPermitted, ErrTokenUnknown},
	Words: Words{Act: "revoke a join token", Group: "cluster"},
}

func revokeToken(ctx *Context, c Revocation) (Nothing, error) {
	if ctx.Actor.Kind != Operator {
		return Nothing{}, ErrNotPermitted
	}
	for _, t := range OpenTokens(ctx, ctx.Now) {
		if t.Hash != c.Hash {
			continue
		}
		if t.Expires == 0 {
			members.Delete(ctx, store.ID(t.Node))
		} else {
			tokens.Delete(ctx, t.Hash)
		}
		return Nothing{}, nil
	}
	return Nothing{}, ErrTokenUnknown
}

// spendToken keeps a token for the machine that has used it, so that only this one can repeat a join that broke off.
func spendToken(ctx *Context, t joinToken, by Admission) {
	if ctx.Version < 5 || by.Key == "" {
		tokens.Delete(ctx, t.Hash)
		return
	}
	t.Node = by.Node
	t.Key = by.Key
	tokens.Put(ctx, t)
}
