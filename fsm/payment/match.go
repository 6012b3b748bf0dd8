package payment

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// ReturnedByBank is why a payout has failed where the bank gives no reason.
const ReturnedByBank = "returned_by_bank"

// PayoutByDigits returns the payout of a tenant whose id has these digits behind its
// prefix: banks carry no more. A NACHA file has only the first ACHDigits.
func PayoutByDigits(r store.Reader, tenant, digits string) (Payment, bool) {
	if len(digits) == ACHDigits {
		return PayoutByPrefix(r, tenant, digits)
	}
	for _, prefix := range [...]string{"pay_", "po_"} {
		if p, ok := Get(r, tenant, store.ID(prefix+digits)); ok && p.Direction == Out {
			return p, true
		}
	}
	return Payment{}, false
}

// PayoutByPrefix returns the one payout of a tenant whose 32 digits begin with these, which a bank has cut short.
func PayoutByPrefix(r store.Reader, tenant, digits string) (only Payment, found bool) {
	for _, prefix := range [...]string{"pay_", "po_"} {
		first := store.ID(prefix + digits + strings.Repeat("0", 32-len(digits)))
		for _, p := range payments.Scan(r, store.All{}, store.CursorBefore(first)) {
			if !strings.HasPrefix(string(p.ID), prefix+digits) {
				break
			}
			if found || p.Direction != Out || p.holder() != tenant {
				return Payment{}, false
			}
			only, found = p, true
		}
	}
	return only, found
}

// match books one receipt for the payment that it names, or says why not.
func match(ctx *fsm.Context, tenant, rail string, r *Receipt) (Credit, error) {
	if rail == Bank {
		r.External = bookingID(ctx, tenant, r.External, r.Debit)
	}
	if credit, known := earlier(ctx, tenant, rail, r); known {
		return credit, nil
	}
	if r.PartOf != "" && !addPart(ctx, tenant, r) {
		return Credit{Reason: OtherFacts}, nil
	}
	return matchUndone(ctx, tenant, rail, r, r.undoes(ctx, tenant, rail))
}

// matchUndone books a receipt against the payment that it reverses, or by its text if that is zero.
func matchUndone(ctx *fsm.Context, tenant, rail string, r *Receipt, undone Payment) (Credit, error) {
	if undone.ID == "" && rail == Bank {
		undone = r.undoesGrossDebit(ctx, tenant)
	}
	if undone.Direction == Out {
		return undone.matchPayout(ctx, r)
	}
	if undone.Carried() {
		return undone.matchRecall(ctx, r)
	}
	if undone.Direction == Funding && undone.Currency == r.Currency {
		partner, _ := identity.Partner(ctx, tenant, store.ID(undone.Tenant))
		return matchFunding(ctx, partner, r)
	}
	return matchText(ctx, tenant, rail, r)
}

// matchText goes by what a payer or the bank has written.
func matchText(ctx *fsm.Context, tenant, rail string, r *Receipt) (Credit, error) {
	if p, ok := PayoutByDigits(ctx, tenant, r.Payout); ok && p.Rail == rail {
		return p.matchPayout(ctx, r)
	}
	if p, ok := payoutAtOtherBank(ctx, tenant, r.Payout); ok {
		return p.matchAtOtherBank(ctx, tenant, r)
	}
	if IsBound(ctx, tenant) {
		return matchLost(ctx, tenant, r), nil
	}
	if (HasAccountNumbers(tenant) || hasStandingReferences(tenant) && rail == Bank) && !r.Debit {
		return matchAccount(ctx, tenant, r)
	}
	// Money that comes back is no funding, and a plain debit takes none back.
	if partner, ok := payingPartner(ctx, tenant, r.Reference); ok && r.Debit == r.Reversal {
		return matchFunding(ctx, partner, r)
	}
	switch {
	case r.Debit:
		return Credit{Reason: NoPayout}, nil
	case len(Currencies(tenant)) > 0:
		return Credit{Reason: NoPartner}, nil
	}
	if s, ok := standings.Get(ctx, store.Text(r.Reference)); ok && s.Tenant == tenant && rail == Bank {
		return s.match(ctx, r)
	}
	return matchCheckout(ctx, tenant, rail, r)
}

// earlier answers a receipt whose id has been booked, dealt with, or stated otherwise.
func earlier(ctx *fsm.Context, tenant, rail string, r *Receipt) (credit Credit, known bool) {
	id := externalOf(tenant, rail, r.External)
	p, debit, used := booked(ctx, id)
	u, stated := unmatched.Get(ctx, id)
	switch {
	case used && r.Amount == p.Amount && r.Currency == p.Currency && r.Debit == debit && r.mayMean(ctx, &p):
		return Credit{Payment: p.ID, Transaction: p.Transaction, Repeated: true}, true
	case splits.Has(ctx, id):
		return Credit{Repeated: true}, true
	case stated && rail == Bank && (u.Amount != r.Amount || u.Currency != r.Currency):
		return Credit{Payment: u.Payment, Reason: OtherFacts}, true
	case stated && !u.Waits():
		return Credit{Payment: u.Payment, Reason: u.Reason, Ended: true}, true
	case u.Held(ctx, AsCredit):
		return Credit{Reason: Screening}, true
	case u.MustGoBack(ctx):
		return Credit{Reason: ReturnSent}, true
	}
	return Credit{Payment: p.ID, Reason: OtherFacts}, used
}

// addPart notes that an entry has come in parts. It is false if the whole is booked.
func addPart(ctx *fsm.Context, tenant string, r *Receipt) bool {
	whole := split{Tenant: tenant, External: bookingID(ctx, tenant, r.PartOf, r.Debit), Debit: r.Debit}
	id := externalOf(tenant, Bank, whole.External)
	if _, _, used := booked(ctx, id); used {
		return false
	}
	if u, stated := unmatched.Get(ctx, id); stated {
		endWait(ctx, id, u.Amount, u.Currency)
	}
	splits.Put(ctx, whole)
	return true
}

// undoes returns the payment under whose id a reversal comes; it is zero for none.
func (r *Receipt) undoes(ctx *fsm.Context, tenant, rail string) (p Payment) {
	if first, marked := strings.CutSuffix(r.External, reversalMark); marked && r.Reversal {
		p, _, _ = booked(ctx, externalOf(tenant, rail, first))
	}
	return p
}

// mayMean tells that a receipt names no other payment, partner or account.
func (r *Receipt) mayMean(ctx *fsm.Context, p *Payment) bool {
	if named, ok := PayoutByDigits(ctx, p.holder(), r.Payout); ok {
		return named.ID == p.ID
	}
	if partner, ok := payingPartner(ctx, p.holder(), r.Reference); ok && p.Direction == Funding {
		return string(partner.ID) == p.Tenant
	}
	if r.Account != "" && p.In.Account != "" {
		return r.Account == p.In.Account
	}
	return r.Checkout == "" || r.Checkout == p.ID
}

// matchPayout settles a payout by its debit, and gives it back by a return.
func (p *Payment) matchPayout(ctx *fsm.Context, r *Receipt) (Credit, error) {
	p.heedLineWhileRequeued(ctx, r)
	switch {
	case r.Currency != p.Currency:
		return Credit{Payment: p.ID, Reason: OtherCurrency}, nil
	case r.Amount != p.Amount:
		return Credit{Payment: p.ID, Reason: OtherAmount}, nil
	case !r.Debit && !r.Reversal: // any payer can write the digits, and recall the money later
		return Credit{Payment: p.ID, Reason: NoReturn}, nil
	case r.Debit && r.Reversal: // of a return: only a person can get the money from the wallet
		return Credit{Payment: p.ID, Reason: OtherState}, nil
	}
	p.Out.Bounced = p.Out.Bounced || !r.Debit && p.mayLeave()
	hadDebit := p.External != ""
	known, err := p.conclude(ctx, &Outcome{Returned: !r.Debit, External: r.External, Reason: cmp.Or(r.Reason, ReturnedByBank)})
	switch {
	case ErrPayoutState.Is(err):
		return Credit{Payment: p.ID, Reason: OtherState}, nil
	case ErrWalletClosed.Is(err):
		return Credit{Payment: p.ID, Reason: WalletClosed}, nil
	case ledger.ErrTooLarge.Is(err):
		return Credit{Payment: p.ID, Reason: ledger.ErrTooLarge.Code}, nil
	}
	credit := Credit{Payment: p.ID, Transaction: p.Transaction, Repeated: known}
	if !r.Debit && !hadDebit {
		credit.Cancels = p.External
	}
	return credit, err
}

// matchFunding credits a partner, or takes back what the bank has.
func matchFunding(ctx *fsm.Context, partner identity.Tenant, r *Receipt) (Credit, error) {
	if !slices.Contains(Currencies(partner.Platform), r.Currency) {
		return Credit{Reason: OtherCurrency}, nil
	}
	status := Credited
	if r.Debit {
		status = Reversed
	}
	p, err := fund(ctx, partner, status, r)
	if ledger.ErrTooLarge.Is(err) {
		return Credit{Reason: ledger.ErrTooLarge.Code}, nil
	}
	return Credit{Payment: p.ID, Transaction: p.Transaction}, err
}
