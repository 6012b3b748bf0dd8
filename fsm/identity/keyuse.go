package identity

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

// A key that is SeenByStaff needs an approver for each act by which money can leave. The approval only permits the act, and
// the key's holder then sends the request again. So a refusal still means that no money has moved, which is what a program
// assumes that knows nothing of approvals.

// MaxPendingUses is how many requests of one key may wait for an approver. A further one is refused without being stored, and
// its fsm.ErrApproverRequired has the detail "max" instead of "approvalId".
const MaxPendingUses = 100

// KeyUse is the input of AllowKeyUse.
type KeyUse struct {
	Purpose      string     `cbor:"1,keyasint"`           // begins with a verb, as in "order a payout"
	Fingerprint  string     `cbor:"2,keyasint"`           // see UseOf
	Shown        fsm.Object `cbor:"3,keyasint"`           // what the approver sees
	IsRepeatable bool       `cbor:"4,keyasint,omitempty"` // the approval serves until it expires, instead of once
}

// UseOf describes an act. Its facts must be the same in each attempt, and must differ for any act that the approver of this one
// has not agreed to.
func UseOf(purpose string, shown fsm.Object, facts ...any) KeyUse {
	sum := sha256.Sum256(fmt.Appendf(nil, "%q %q", purpose, fmt.Sprintln(facts...)))
	for i := range shown.Fields {
		shown.Fields[i].Changes = true
	}
	return KeyUse{Purpose: purpose, Fingerprint: hex.EncodeToString(sum[:16]), Shown: shown}
}

// AllowKeyUse is the command that waits for an approver when RequireUseApproval refuses an act. Only an approval runs it.
var AllowKeyUse = fsm.Command[KeyUse, fsm.Nothing]{
	Name: "identity.allow_key_use/1", Since: 7, Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{
		RequestTitle: "Use of an old API key",
		Act:          "use a key that staff may have seen to {Purpose}",
		Button:       "Allow the request",
		Warning: "The key’s holder can then send this request again, and it is carried out. Staff may know the key, so approve only if " +
			"the partner confirms the request. Once the partner replaces the key, it needs no more approvals.",
		Group: "money",
	},
}

func allowKeyUse(ctx *fsm.Context, c KeyUse) (fsm.Nothing, error) {
	if ctx.Approver == "" {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	ctx.NoteObject(c.Shown)
	deleteExpiredKeyPermits(ctx)
	keyPermits.Put(ctx, keyPermit{Holder: ctx.Actor.ID, Fingerprint: c.Fingerprint, Until: ctx.Now.Add(keyPermitLifetime)})
	return fsm.Nothing{}, nil
}

// ActsWithSeenKey reports whether the request comes with a key that needs an approver to move money.
func ActsWithSeenKey(ctx *fsm.Context) bool {
	who := actingKey(ctx)
	if who.Kind != fsm.Key {
		return false
	}
	k, _ := keys.Get(ctx, store.ID(who.ID))
	return k.MustBeReplaced(ctx)
}

// RequireUseApproval refuses an act with fsm.ErrApproverRequired until staff have approved it. A handler calls it if
// ActsWithSeenKey, and only after it has carried the act out, so that nobody is asked about an act that would fail. The
// refusal undoes the handler's writes.
func RequireUseApproval(ctx *fsm.Context, use KeyUse) error {
	if ctx.Approver != "" {
		return nil
	}
	actor := ctx.Actor
	defer func() { ctx.Actor = actor }()
	ctx.Actor = actingKey(ctx)
	needed := keyPermit{Holder: ctx.Actor.ID, Fingerprint: use.Fingerprint}
	permit, _ := keyPermits.Get(ctx, needed.key())
	if permit.Until <= ctx.Now {
		ctx.Undo() // The request's preview would show the act's writes.
		return AllowKeyUse.AgreedByStaff(ctx, use, "use "+use.Fingerprint)
	}
	if !use.IsRepeatable {
		keyPermits.Delete(ctx, needed.key())
	}
	return nil
}

// actingKey is the actor, or the key with which a tenant acts for its user.
func actingKey(ctx *fsm.Context) fsm.Actor {
	if ctx.Actor.Key != "" {
		return keyBehind(ctx.Actor)
	}
	return ctx.Actor
}
