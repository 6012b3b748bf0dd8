package payment

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// maxReferencesOfWallet is how many standing references one wallet or account can have.
const maxReferencesOfWallet = 8

// slotOf returns the key of a wallet's reference in the unique index standingOfWallet. The parameter further is as in
// WalletReference.
func slotOf(wallet store.ID, further uint64) store.ID {
	if further == 0 {
		return wallet
	}
	return store.ID(fmt.Sprint(wallet, " ", further))
}

// ErrReferenceRefused rejects a pay-in reference that was entered by hand. Its detail "reason" says why.
var ErrReferenceRefused = fsm.Reject(fsm.Conflict, "bank_reference_refused")

func refuseReference(reason string) *fsm.Rejection {
	return ErrReferenceRefused.With(fsm.Text("field", "reference"), fsm.Text("reason", reason))
}

// ErrReferenceTaken is ErrReferenceRefused for a reference that somebody else has.
var ErrReferenceTaken = refuseReference("belongs to another account")

// ReferenceEntered is fired before an entered reference is stored. A domain that keeps its own references can then reject
// one that is already in use, or reject a customer that its tenant does not have.
var ReferenceEntered = fsm.NewHook[WalletReference]("payment.reference_entered")

// Enter gives a wallet back a reference that a restore has lost. A reference that was generated for the wallet since the
// restore stays valid too. The caller must have validated the wallet.
func (s WalletReference) Enter(ctx *fsm.Context) error {
	if err := s.check(ctx); err != nil || standings.Has(ctx, store.Text(s.Reference)) {
		return err
	}
	for s.Further = range uint64(maxReferencesOfWallet) {
		if _, isUsed := standingOfWallet.Get(ctx, slotOf(s.Wallet, s.Further)); !isUsed {
			standings.Put(ctx, s)
			return nil
		}
	}
	return refuseReference(fmt.Sprintf("would be more than the %d that an account can have", maxReferencesOfWallet))
}

func (s WalletReference) check(ctx *fsm.Context) error {
	read, isReference := FindReference(s.Reference)
	if !isReference || read != s.Reference {
		return refuseReference("must be RF and 11 digits, with fitting check digits")
	}
	known, isStanding := standings.Get(ctx, store.Text(s.Reference))
	_, isCheckouts := byReference.Get(ctx, store.Text(s.Reference))
	if isCheckouts || isPartnersReference(ctx, s.Reference) || isStanding && known.Wallet != s.Wallet {
		return ErrReferenceTaken
	}
	return ReferenceEntered.Fire(ctx, s)
}

// isPartnersReference reports whether the reference is the pay-in reference of a partner on any platform.
func isPartnersReference(r store.Reader, reference string) bool {
	for _, p := range banks {
		if p.payersQuote != partnersReference {
			continue
		}
		if _, found := payingPartner(r, p.tenant, reference); found {
			return true
		}
	}
	return false
}

// EnterReference lets an operator call WalletReference.Enter. Under dual control it needs a second operator, because the
// reference decides who receives payers' money.
var EnterReference = fsm.Command[WalletReference, fsm.Nothing]{
	Name: "payment.enter_reference/1", Since: 5, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoPayee, ErrReferenceRefused},
	Words: fsm.Words{
		RequestTitle: "Re-adding of a deposit reference",
		Act:          "give {party:Wallet} of {Tenant} the pay-in reference {Reference}",
		Group:        "money",
	},
	Guard: fsm.Guard[WalletReference]{Operators: fsm.Always[WalletReference]},
}

func enterReference(ctx *fsm.Context, s WalletReference) (fsm.Nothing, error) {
	a, _ := ledger.Get(ctx, s.Wallet)
	isWallet := platformOf(s.Tenant).payersQuote == walletsReference && a.Code == ledger.Customer
	isAccount := a.Tenant == s.Tenant && (isWallet || IsBound(ctx, s.Tenant))
	switch {
	case ctx.Actor.Kind != fsm.Operator:
		return fsm.Nothing{}, fsm.ErrNotPermitted
	case !isAccount && !hasStandingReferences(s.Tenant):
		return fsm.Nothing{}, ErrNoPayee
	}
	if err := s.check(ctx); err != nil {
		return fsm.Nothing{}, err
	}
	return fsm.Nothing{}, s.Enter(ctx)
}
