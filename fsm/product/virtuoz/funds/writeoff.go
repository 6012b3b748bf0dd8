package funds

import (
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/settings"
	"coffer/store"
)

// Two decisions end a debt to customers although no bank has said so: reversing a transaction, and marking a payout as paid.
// Outside development mode, two members of staff must send the same request for either.

// WriteOffTakesTwo reports whether a reversal, or a match that settles a payout, needs two members of staff.
func WriteOffTakesTwo(r store.Reader) bool {
	return settings.InProduction(r) && !legacyWritesOffAlone(r)
}

// agreeOnWriteOff counts the actor for a write-off, and reports whether it may happen now. The caller stores the transaction.
func (t *Transaction) agreeOnWriteOff(ctx *fsm.Context, what string, needed *rbac.Permission) (isAgreed bool, err error) {
	isAgreed, err = t.WriteOff.Agree(ctx, approval.Call{
		What: what, Required: 2, Askers: []store.ID{t.User},
		Stands: func(user store.ID) bool { return needed.HeldBy(ctx, user) },
	})
	if isAgreed {
		t.WriteOff = approval.Count{}
	}
	return isAgreed, err
}

// matchCall begins the name of a request to mark a payout as paid. The bank's reference follows.
const matchCall = "matched "

// agreeOnMatch counts the actor for marking a payout as paid, and reports whether that may happen now. A repeat by the same
// person changes nothing.
func (t *Transaction) agreeOnMatch(ctx *fsm.Context, reference string) bool {
	isAgreed, repeated := t.agreeOnWriteOff(ctx, matchCall+reference, rbac.ReconcileTransaction)
	if !isAgreed && repeated == nil {
		t.note(ctx, fsm.Text("proposed", string(Matched)), fsm.Text("external_reference", reference))
	}
	return isAgreed
}

// ProposedMatch returns the bank's reference with which one member of staff has asked to mark the payout as paid.
func (t *Transaction) ProposedMatch() (reference string, isProposed bool) {
	return strings.CutPrefix(t.WriteOff.Call, matchCall)
}
