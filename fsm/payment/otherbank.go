package payment

import (
	"coffer/fsm"
	"coffer/store"
)

// A payout has the same id at each of its ledger's bank accounts. After a restore, the books may therefore expect it to
// leave from one bank while another bank has it already. This file keeps such a payout from being paid by both.

// OtherBank is the reason why a line is unmatched that names a payout of another bank account of its ledger.
const OtherBank = "other_bank_account"

// Moved is fired with a payout that has just got the tenant of another bank account of its ledger, and is not stored yet. A
// listener that refuses it must change nothing.
var Moved = fsm.NewHook[*Payment]("payment.moved")

// payoutAtOtherBank returns the payout with these digits if another bank account of the tenant's ledger has it.
func payoutAtOtherBank(r store.Reader, tenant, digits string) (Payment, bool) {
	if digits == "" || !HasSeveralAccounts(r, tenant) {
		return Payment{}, false
	}
	p, found := PayoutInLedger(r, LedgerOf(tenant), digits)
	return p, found && p.Tenant != tenant
}

// moveTo gives an unsent payout to the bank account that turns out to have had it.
func (p *Payment) moveTo(ctx *fsm.Context, tenant string) error {
	moved := *p
	moved.Tenant = tenant
	if err := Moved.Fire(ctx, &moved); err != nil {
		return err
	}
	moved.save(ctx)
	*p = moved
	return nil
}

// matchAtOtherBank handles a line of the tenant that names a payout of another bank account. If the line is the debit of a
// payout that still waits for its export, it settles the payout, which would otherwise be paid a second time. Any other such
// line stays unmatched.
func (p *Payment) matchAtOtherBank(ctx *fsm.Context, tenant string, r *Receipt) (Credit, error) {
	isDebit := r.Debit && !r.Reversal && r.Amount == p.Amount && r.Currency == p.Currency
	maySettle := isDebit && p.OfLedger() && p.Status == Approved && p.Out.RefusedIn == 0
	if !maySettle || p.moveTo(ctx, tenant) != nil {
		return Credit{Payment: p.ID, Reason: OtherBank}, nil
	}
	return p.matchPayout(ctx, r)
}

// LostAt returns the tenant from which a ledger's payout was sent to the bank before a restore lost it.
func LostAt(r store.Reader, ledger string, id store.ID) (tenant string, isLost bool) {
	lost, isLost := lostOf(r, id)
	return TenantOf(ledger, lost.BankAccount), isLost
}

// IsLostAt is like IsLost, but only for a payout that was sent from the tenant's bank account.
func IsLostAt(r store.Reader, tenant, digits string) bool {
	lost, isLost := lostOf(r, store.ID("po_"+digits))
	return isLost && lost.isOf(tenant)
}

func (l *lostPayout) isOf(tenant string) bool { return l.BankAccount == furtherNameOf(tenant) }
