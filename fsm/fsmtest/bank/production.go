package bank

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// CardStaff is a member of VaultsPay's staff, as the console lets them decide what credentials have asked for.
var CardStaff = fsm.Actor{Kind: fsm.Operator, ID: "cora", From: "cora@vaultspay", Tenant: identity.VaultsPay}

// EnterProduction switches to the rules of production. Staff need no second factor afterwards, so that the sessions which a
// test has opened keep their roles.
func (b *Bank) EnterProduction() {
	b.Helper()
	b.Set(settings.Mode.Name, settings.Production)
	for _, factor := range []string{settings.RequireFactor.Name, settings.StaffMFA.Name, settings.MyPayVerseMFA.Name} {
		b.Set(factor, "0")
	}
}

// Pending submits a command that must wait for an approver among a platform's staff, and returns its request.
func Pending[In, Out any](b *Bank, c fsm.Command[In, Out], in In) approval.Decide {
	b.Helper()
	id, _ := fsmtest.Rejects(b.Machine, c, in, fsm.ErrApproverRequired).Detail("approvalId")
	return approval.Decide{ID: store.ID(id.Text)}
}

// OfFirstCredential makes the Refusal of a command that VaultsPay's first credential may not send in production.
func OfFirstCredential[In, Out any](c fsm.Command[In, Out]) Refusal {
	return On(c.Name, identity.ErrScopeMissing.Code, func(b *Bank) error {
		b.NewApp()
		b.EnterProduction()
		var zero In
		return Submit(b, c, zero)
	})
}

// AwaitingStaff makes the Refusal of an input of VaultsPay's first credential that needs an approver in production.
func AwaitingStaff[In, Out any](c fsm.Command[In, Out], prepare func(*App) In) Refusal {
	return On(c.Name, fsm.ErrApproverRequired.Code, func(b *Bank) error {
		in := prepare(b.NewApp())
		b.EnterProduction()
		return Submit(b, c, in)
	})
}

// GoLiveWithOldKeys finalizes a bank of version 6 and enters production, so that staff count as having seen its partners' keys.
func (b *Bank) GoLiveWithOldKeys() {
	b.Helper()
	b.FinalizeUpgrade()
	b.EnterProduction()
	b.Set(settings.Sandbox.Name, "0")
	b.Set("QASH_BANK_ACCOUNT", "Qash SAS;0012345678;COLOCOBM")
	b.Set("VAULTSPAY_BANK_ACCOUNT", "Example LLC;AE070331234567890123456;EXMPAEAD")
}

// OfSeenKey makes the Refusal of an input that needs an approver because staff may have seen the acting key.
func OfSeenKey[In, Out any](c fsm.Command[In, Out], prepare func(*Bank) In) Refusal {
	r := On(c.Name, fsm.ErrApproverRequired.Code, func(b *Bank) error {
		in := prepare(b)
		b.GoLiveWithOldKeys()
		return Submit(b, c, in)
	})
	r.Version = 6
	return r
}
