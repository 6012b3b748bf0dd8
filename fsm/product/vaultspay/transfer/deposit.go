package transfer

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// maxTurnover ends new payments of a wallet while the outcomes of open ones still fit.
const maxTurnover = 1 << 60

// fits refuses what is no amount, and any for a wallet whose sums are nearly full.
func fits(r store.Reader, a *account.Account, amount ledger.Amount) error {
	if l, _ := ledger.Get(r, a.Wallet); amount < 1 || amount > ledger.MaxAmount || l.Credits > maxTurnover {
		return ledger.ErrTooLarge
	}
	return nil
}

// takes refuses a credit that would leave a balance which clients cannot read exactly.
func takes(r store.Reader, a *account.Account, amount ledger.Amount) error {
	if wallet.Balance(r, a.Wallet) > ledger.MaxAmount-amount {
		return ledger.ErrTooLarge
	}
	return fits(r, a, amount)
}

// credit makes the transaction of money that has come, whatever the status of its account.
func credit(ctx *fsm.Context, a *account.Account, p account.Posting, narration string) (account.Transaction, error) {
	if err := takes(ctx, a, p.Amount); err != nil {
		return account.Transaction{}, err
	}
	t := account.Begin(ctx, a, account.Deposit)
	t.Amount, t.Reference, t.Narration = p.Amount, p.Reference, narration
	if err := t.Post(ctx, p); err != nil {
		return t, err
	}
	finish(ctx, &t, a.Owner, account.Succeeded)
	return t, nil
}

// deposit credits a new payment, and ties it to its transaction.
func deposit(ctx *fsm.Context, p *payment.Payment, reference, narration string) (account.Transaction, error) {
	a, _ := account.OfWallet(ctx, p.Wallet)
	t, err := credit(ctx, &a, account.Posting{Movement: account.Deposited, Amount: p.Amount, Rail: p.Rail, Reference: reference}, narration)
	p.In = payment.Incoming{Record: t.Number, Account: a.Digits}
	return t, err
}

// arriving credits a line of a statement. A return is no deposit, whichever account it names.
func arriving(ctx *fsm.Context, in *payment.Arrival) error {
	if in.Holder != identity.VaultsPay {
		return nil
	}
	r := &in.Receipt
	a, ok := account.ByDigits(ctx, r.Account)
	if in.To != "" {
		a, ok = account.OfWallet(ctx, in.To)
	}
	switch {
	case r.Reversal:
		in.Reason = payment.NoPayout
	case !ok:
		in.Reason = payment.NoAccount
	case a.Currency != r.Currency:
		in.Reason = payment.OtherCurrency
	case takes(ctx, &a, r.Amount) != nil:
		in.Reason = ledger.ErrTooLarge.Code
	}
	if in.Reason != "" {
		return nil
	}
	in.Deposit = paymentOf(&a, payment.Bank, r.Amount)
	t, err := deposit(ctx, &in.Deposit, r.External, "")
	if err != nil {
		return err
	}
	return listLine(ctx, a.Tenant, Report{Type: Credit, Account: a.Number, Transaction: t.UUID(), Amount: r.Amount, Currency: r.Currency, Reference: r.External})
}

// Funding is the input of FundSandbox.
type Funding struct {
	Account   uint64        `cbor:"1,keyasint"`
	Amount    ledger.Amount `cbor:"2,keyasint"`
	Currency  string        `cbor:"3,keyasint,omitempty"`
	Reference string        `cbor:"4,keyasint"`
	Narration string        `cbor:"5,keyasint,omitempty"` // encrypted
}

// Funded is a deposit with what was available after it.
type Funded struct {
	Record  uint64        `cbor:"1,keyasint"`
	UUID    string        `cbor:"2,keyasint"`
	Balance ledger.Amount `cbor:"3,keyasint"`
}

const fundings account.References[Funded] = "funding"

// FundSandbox credits an account on the sandbox rail, where no money is.
var FundSandbox = fsm.Command[Funding, Funded]{
	Name:    "transfer.fund_sandbox/1",
	Rejects: fsm.Rejections{wallet.ErrStubDeposit, account.ErrNotFound, account.ErrCurrency, account.ErrReference, ledger.ErrTooLarge},
}

func fundSandbox(ctx *fsm.Context, c Funding) (Funded, error) {
	a, ok := account.Get(ctx, ctx.Actor.Tenant, c.Account)
	switch {
	case !settings.Sandbox.Of(ctx):
		return Funded{}, wallet.ErrStubDeposit
	case !ok:
		return Funded{}, account.ErrNotFound
	case c.Currency != "" && c.Currency != a.Currency:
		return Funded{}, account.ErrCurrency
	}
	facts := fmt.Sprintln(c.Account, c.Amount)
	if first, used, err := fundings.Recall(ctx, a.Tenant, c.Reference, facts); used {
		return first, err
	}
	fact := payment.Fact{Of: paymentOf(&a, payment.Sandbox, c.Amount), External: string(ctx.NewID("sbx"))}
	t, err := deposit(ctx, &fact.Of, c.Reference, c.Narration)
	if err != nil {
		return Funded{}, err
	}
	done := Funded{t.Number, t.UUID(), a.Funds(ctx).Available}
	fundings.Keep(ctx, a.Tenant, c.Reference, facts, done)
	return done, fact.Book(ctx)
}
