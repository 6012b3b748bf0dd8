package custody

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Signature is the input of Sign.
type Signature struct {
	ID     store.ID `cbor:"1,keyasint"`
	Digest string   `cbor:"2,keyasint"`
}

// Sign counts one person's approval. With the last one the signer may fetch the withdrawal,
// and only its report frees the money again.
var Sign = fsm.Command[Signature, Withdrawal]{
	Name: "custody.sign/1", Rejects: rbac.Rejections.And(ErrNotFound, member.ErrState, ErrAddress, ErrDigest, identity.ErrSecondPerson),
	Words: fsm.Words{Title: "Signature of a withdrawal", Act: "sign withdrawal {withdrawal:ID}", Group: "money"},
}

func sign(ctx *fsm.Context, c Signature) (Withdrawal, error) {
	w, err := find(ctx, rbac.SignWithdrawal, c.ID)
	switch {
	case err != nil:
		return w, err
	case w.Status == AwaitingSignatures && w.Misdirected(ctx):
		return w, refuseDestination(w.destination(ctx).Fault())
	case !w.Signable(ctx, ctx.Now):
		return w, member.InState(w.Status)
	case c.Digest != w.Digest():
		return w, ErrDigest
	}
	enough, err := w.Approvals.Agree(ctx, approval.Call{
		What: string(Signed), Required: asset.People(ctx, w.Terms.Amount, w.Terms.Asset), Askers: []store.ID{w.User, w.AskedBy}, Maker: w.AskedBy,
		Stands: func(user store.ID) bool { return rbac.SignWithdrawal.HeldBy(ctx, user) },
	})
	switch {
	case err != nil:
		return w, err
	case !enough:
		w.become(ctx, AwaitingSignatures)
		return w, nil
	case w.onSandbox(ctx):
		w.PlayAt = ctx.Now.Add(sandboxDelay)
	}
	w.become(ctx, Signed)
	return w, nil
}

// Signable tells that it waits for signatures, and that neither its destination, the Travel Rule,
// a flag nor the standing of its owner stops it.
func (w *Withdrawal) Signable(r store.Reader, now store.Time) bool {
	waits := w.Status == AwaitingSignatures && now < w.ExpiresAt
	return waits && !w.Misdirected(r) && !w.TravelOpen && !w.held(r) && funds.MayLeave(r, w.Transaction, now)
}

// Misdirected reports whether a withdrawal may not be signed because of its destination, which was
// allowed when the withdrawal was requested.
func (w *Withdrawal) Misdirected(r store.Reader) bool {
	return !LegacyPaysDeadEnds(r) && w.destination(r).Fault() != ""
}

// Rollback is the input of RollBack.
type Rollback struct {
	ID     store.ID `cbor:"1,keyasint"`
	Reason string   `cbor:"2,keyasint"`           // encrypted; the owner reads it
	Epoch  uint32   `cbor:"3,keyasint,omitempty"` // as that of an Allocation
}

// RollBack frees the money of an unsigned withdrawal. Of a signed one staff can only ask the signer.
var RollBack = fsm.Command[Rollback, Withdrawal]{
	Name: "custody.roll_back/1", Rejects: rbac.Rejections.And(ErrNotFound, member.ErrState),
	Words: fsm.Words{Act: "take back withdrawal {withdrawal:ID}", Group: "money"},
}

func rollBack(ctx *fsm.Context, c Rollback) (Withdrawal, error) {
	w, err := find(ctx, rbac.RollBackWithdrawal, c.ID)
	switch w.Reason = c.Reason; {
	case err != nil:
	case w.Status.State() == Requested && !w.held(ctx):
		err = w.abandon(ctx, c.Epoch)
	case w.Status == Signed && store.ID(ctx.Actor.ID) != w.User:
		w.become(ctx, Cancelling)
	default:
		err = member.InState(w.Status)
	}
	return w, err
}

func find(ctx *fsm.Context, p *rbac.Permission, id store.ID) (Withdrawal, error) {
	if err := p.Require(ctx); err != nil {
		return Withdrawal{}, err
	}
	w, ok := withdrawals.Get(ctx, id)
	if !ok || !Sees(ctx, ctx.Actor, w.User) {
		return Withdrawal{}, ErrNotFound
	}
	return w, nil
}
