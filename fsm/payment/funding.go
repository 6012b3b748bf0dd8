package payment

import (
	"strconv"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/store"
)

// FundedEvent says that a partner's own money has come.
const FundedEvent = "settlement.funded"

// fundingID is the private member of a chain entry that names its funding.
const fundingID = "fundingId"

// PayInReference is what a partner writes on every transfer to its platform.
func PayInReference(partner identity.Tenant) string { return referenceOf(partner.Number) }

// payingPartner returns the partner of a platform whose reference this is.
func payingPartner(r store.Reader, platform, reference string) (identity.Tenant, bool) {
	number, err := strconv.ParseUint(reference[max(0, len(reference)-referenceDigits):], 10, 64)
	if err != nil {
		return identity.Tenant{}, false
	}
	return identity.PartnerByNumber(r, platform, number)
}

// FundingOf returns the funding that a movement is.
func FundingOf(r store.Reader, m *ledger.Movement) (Payment, bool) {
	return payments.Get(r, store.ID(m.PrivateText(fundingID)))
}

// fund books what a bank says of a partner's own money: it is Credited, Reversed or
// Settled. It is a fact, so the balance may fall below any limit.
func fund(ctx *fsm.Context, partner identity.Tenant, status Status, r *Receipt) (Payment, error) {
	p := Payment{
		ID: ctx.NewID("fnd"), Tenant: string(partner.ID), Platform: partner.Platform, Direction: Funding, Rail: Bank, Status: status,
		Wallet: settlement.Account(string(partner.ID), r.Currency), Currency: r.Currency, Amount: r.Amount,
		External: r.External, CreatedAt: ctx.Now, EndedAt: ctx.Now,
	}
	if p.taken(ctx, r.External) {
		return Payment{}, wallet.ErrRefConflict
	}
	posting := ledger.Posting{Debit: ledger.Clearing(p.Tenant, ledger.Funding, p.Currency, Bank), Credit: p.Wallet, Amount: p.Amount}
	if status != Credited {
		posting.Debit, posting.Credit = posting.Credit, posting.Debit
	}
	posted, err := ledger.Post(ctx, &ledger.Transaction{
		Tenant: p.Tenant, Module: p.Platform, Kind: "settlement", Currency: p.Currency, Amount: int64(p.Amount),
		Postings: []ledger.Posting{posting}, Private: []ledger.Member{ledger.Text(fundingID, string(p.ID))},
	})
	if err != nil {
		return Payment{}, err
	}
	if status != Credited {
		screening.Note(ctx, p.Tenant, "", posted.Height)
	}
	p.Transaction = posted.Transaction(0)
	payments.Put(ctx, p)
	traceToPayment(ctx, p.holder(), p.External)
	settlement.AddLine(ctx, p.Tenant, p.Currency, p.Transaction)
	if status == Credited {
		outbox.Emit(ctx, outbox.Event{Kind: FundedEvent, Tenant: p.Tenant, First: posted.Height, Count: 1,
			Facts: []fsm.Detail{fsm.Text("currency", p.Currency), fsm.Number("line", wallet.LineCount(ctx, p.Wallet))}})
	}
	return p, nil
}
