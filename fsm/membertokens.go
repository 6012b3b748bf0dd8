package fsm

import "coffer/store"

// ErrTokenUnknown refuses to revoke a join token that does not exist, has expired or has already been used.
var ErrTokenUnknown = Reject(NotFound, "token_unknown")

// OpenToken describes a join token that no node has used yet.
type OpenToken struct {
	Hash    store.ID
	Node    string     // empty if any node may use it
	Expires store.Time // zero for the token of a planned member, which does not expire
	By      string
}

// OpenTokens returns the unused join tokens that are valid at the given time, including those of planned members.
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

// RevokeToken invalidates an unused join token. If the token belongs to a planned member, the member is deleted too, and
// its id can be used again. One operator is enough even under dual control, because the command can only keep a node out.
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

// spendToken marks a join token as used by binding it to the joining node's id and key, so that only this machine can retry
// an interrupted join. If the admission has no key, it deletes the token instead.
func spendToken(ctx *Context, t joinToken, by Admission) {
	if legacyDeletesSpentTokens(ctx) || by.Key == "" {
		tokens.Delete(ctx, t.Hash)
		return
	}
	t.Node = by.Node
	t.Key = by.Key
	tokens.Put(ctx, t)
}
