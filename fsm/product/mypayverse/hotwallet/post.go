package hotwallet

import (
	"cmp"
	"errors"
	"strings"

	"coffer/fsm/custody"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/store"
)

// The parts of a customer's settlement account.
const (
	hotPart     = "hot"
	depositPart = "deposits"
)

func (c Customer) account(code, part string) store.ID {
	return ledger.Clearing(c.ID, code, c.Currency(), part)
}

func (c Customer) accountAt(address string) store.ID {
	if c.isHot(address) {
		return c.account(ledger.Settlement, hotPart)
	}
	return c.account(ledger.Settlement, depositPart)
}

// postingOf is what a transaction is to the ledger once it has settled; false if it is too large.
func (c Customer) postingOf(t Transaction) (p ledger.Posting, fits bool) {
	p, rounding := ledger.Posting{Debit: c.accountAt(t.From), Credit: c.accountAt(t.To)}, ledger.Down
	switch t.Kind {
	case Withdraw, Debit:
		p.Credit, rounding = c.account(ledger.Payout, payment.Custody), ledger.Up
	case Deposit, Credit, grant:
		p.Debit = c.account(ledger.Funding, payment.Custody)
	}
	if p.Debit == p.Credit {
		return p, true
	}
	p.Amount, fits = t.Amount.Ledger(int(c.Chain.Decimals), custody.TokenDecimals, rounding)
	return p, fits
}

// post books a transaction that has settled, or reverses one that no longer has. An amount beyond
// the ledger is a problem and no refusal, which would stop the reading of the chain for good.
func (b *books) post(t *Transaction) {
	if t.State != custody.Settled && t.Posted == 0 {
		return
	}
	b.nameToken()
	p, fits := b.postingOf(*t)
	kind, posted := strings.ToLower(string(t.Kind)), p.Amount
	if t.State != custody.Settled {
		p, kind, posted = ledger.Posting{Debit: p.Credit, Credit: p.Debit, Amount: t.Posted}, "reversal", 0
	}
	var err error
	if posted != t.Posted {
		err = b.record(kind, b.Currency(), p, ledger.Text("reference", string(t.ID)))
	}
	if err == nil && posted > t.Posted && (t.Kind == Withdraw || t.Kind == Debit) {
		screening.Note(b.ctx, t.Customer, t.Request.Person, ledger.Size(b.ctx))
	}
	if !fits || errors.Is(err, ledger.ErrTooLarge) {
		b.raise(LedgerOverflow, b.ctx.Now)
		return
	}
	t.Posted, b.err = posted, cmp.Or(b.err, err)
}

func (b *books) record(kind, currency string, p ledger.Posting, private ...ledger.Member) error {
	_, err := ledger.Post(b.ctx, &ledger.Transaction{
		Tenant: b.ID, Module: "hotwallet", Kind: kind, Currency: currency, Amount: int64(p.Amount), Postings: []ledger.Posting{p}, Private: private,
	})
	return err
}
