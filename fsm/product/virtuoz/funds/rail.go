package funds

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/serial"
	"coffer/fsm/settings"
	"coffer/store"
)

// records numbers the transactions that payments carry.
const records serial.Kind = "funds.record"

// maxTurnover ends money in while all that follows from it still fits into the sums of accounts.
const maxTurnover = 1 << 60

func (t *Transaction) newPayment(r store.Reader) payment.Payment {
	return payment.Payment{Tenant: identity.VirtuOZ, Rail: payment.Bank, Owner: t.User, Wallet: t.wallet(r), Currency: t.Currency, Amount: t.Amount}
}

// carrier returns the payment of a transaction that has a Record.
func (t *Transaction) carrier(r store.Reader) payment.Payment {
	p, _ := payment.OfRecord(r, identity.VirtuOZ, t.Record)
	return p
}

// state books what people say that the rail has done. The transaction follows by concluded.
func (t *Transaction) state(ctx *fsm.Context, debit bool, external string) error {
	fact := payment.Fact{Of: t.carrier(ctx), Debit: debit, External: external}
	if fact.Check(ctx) != nil {
		return ErrReference
	}
	transactions.Put(ctx, *t)
	err := fact.Book(ctx)
	*t, _ = transactions.Get(ctx, t.ID)
	return err
}

// arriving credits a line of a statement to the active customer whom it names. Any other goes to suspense, or waits.
func arriving(ctx *fsm.Context, in *payment.Arrival) (err error) {
	if in.Holder != identity.VirtuOZ {
		return nil
	}
	r := &in.Receipt
	if in.Reason = whyNoDeposit(ctx, r); in.Reason != "" {
		return nil
	}
	if _, active := member.ActiveCustomer(ctx, in.To); in.To != "" && !active {
		in.Reason = payment.NoAccount
		return nil
	}
	t := Transaction{
		Type: BankDeposit, Amount: r.Amount, Currency: r.Currency, Reference: Reference{Type: OfDeposit}, External: r.External,
		Reconciliation: Reconciliation{Status: Matched, External: r.External},
	}
	named := cmp.Or(in.To, OwnerOfReference(ctx, r.Reference))
	if _, active := member.ActiveCustomer(ctx, named); active {
		t.User = named
	}
	if t.User == "" && !settings.VirtuOZSuspense.Of(ctx) {
		in.Reason = payment.NoAccount
		return nil
	}
	t = begin(ctx, "pay", t)
	in.Deposit, err = t.receive(ctx)
	return err
}

// whyNoDeposit says why a line has to wait for an operator, or nothing.
func whyNoDeposit(ctx *fsm.Context, r *payment.Receipt) string {
	_, known := asset.Find(r.Currency)
	_, reconciled := byLine.Get(ctx, store.Text(r.External))
	switch {
	case r.Reversal:
		return payment.NoPayout
	case !known:
		return payment.OtherCurrency
	case reconciled:
		return payment.OtherFacts
	case full(ctx, r.Currency):
		return ledger.ErrTooLarge.Code
	}
	return ""
}

func full(r store.Reader, currency string) bool {
	return payment.TotalOf(r, identity.VirtuOZ, payment.Bank, currency).Credited > maxTurnover
}

// receive posts money that has come to the bank account, and returns the payment that is to carry it.
func (t *Transaction) receive(ctx *fsm.Context) (p payment.Payment, err error) {
	t.Record = records.Next(ctx)
	if from := house(ledger.Funding, t.Currency, payment.Bank); t.User != "" {
		err = t.credit(ctx, from)
	} else if err = t.post(ctx, ledger.Posting{Debit: from, Credit: t.suspense(), Amount: t.Amount}); err == nil {
		t.raise(ctx, "")
	}
	p = t.newPayment(ctx)
	p.In.Record = t.Record
	return p, err
}

// concluded moves the money of a payment whose rail has spoken.
func concluded(ctx *fsm.Context, p *payment.Payment) error {
	if p.Tenant != identity.VirtuOZ {
		return nil
	}
	t, _ := OfPayment(ctx, p)
	switch p.Status {
	case payment.Settled:
		if t.External = cmp.Or(t.External, p.External); p.Rail == payment.Bank && t.Reconciliation.Status != Matched {
			t.Reconciliation = Reconciliation{Status: Matched, External: p.External}
		}
		return t.capture(ctx, p.Rail)
	case payment.Failed:
		return t.decline(ctx)
	}
	return t.reverse(ctx, t.Amount)
}
