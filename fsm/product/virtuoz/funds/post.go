package funds

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// booking exempts movements from the caps and fees of wallets: the limits are kept here.
var booking = wallet.Booking{Module: identity.VirtuOZ, Exempt: true}

// The private members of chain entries.
const (
	transactionID = "recordId" // of a transaction with a row
	escrowID      = "escrowId"
	createdBy     = "createdBy"
)

// kinds are those of chain entries, by the type of their transaction.
var kinds = map[Type]string{
	EscrowFund: "contract-funding", EscrowRelease: "contract-release", EscrowRefund: "contract-refund", EscrowSplit: "contract-split",
	BankDeposit: "deposit", ManualCredit: "deposit", Opening: "deposit", BankPayout: "withdrawal", ManualDebit: "withdrawal", Reversal: "refund",
	CryptoDeposit: "deposit", CryptoWithdrawal: "withdrawal", NetworkFee: "fee",
	Interest: "bank-interest", Capital: "bank-capital",
}

// house returns one of the tenant's own accounts, or a part of it.
func house(code, currency, part string) store.ID {
	return ledger.Clearing(identity.VirtuOZ, code, currency, part)
}

// CodeOf is the place of an account in the chart of accounts.
func CodeOf(account store.ID) string {
	if code, _, system := strings.Cut(string(account), ":"); system {
		return code
	}
	return ledger.Customer
}

// sideOf lets an account take part whatever has become of its owner: what is owed is owed.
func sideOf(account store.ID) (id store.ID, s wallet.Side) {
	if ledger.IsSystem(account) {
		return "", wallet.Side{System: CodeOf(account), Rail: ledger.RailOf(account)}
	}
	return account, wallet.Side{Missing: wallet.ErrNotFound, Fact: true}
}

// move makes one chain entry of postings, the first of which has a wallet, and tells the owners.
func move(ctx *fsm.Context, kind Type, memo string, private []ledger.Member, postings []ledger.Posting) (wallet.Moved, error) {
	op := wallet.Operation{Kind: kinds[kind], Action: string(kind), Tenant: identity.VirtuOZ, Uncounted: true, Private: private, Beside: postings[1:]}
	transfer := wallet.Transfer{Amount: postings[0].Amount, Memo: memo, Booking: booking}
	transfer.From, op.Payer = sideOf(postings[0].Debit)
	transfer.To, op.Payee = sideOf(postings[0].Credit)
	op.Payer.Fact = kind != EscrowFund   // all other debits were held before, or are ordered by staff
	op.Payer.Unstoppable = op.Payer.Fact // see screeningAllows
	done, err := wallet.Move(ctx, &op, &transfer)
	if err != nil {
		return done, err
	}
	for _, p := range postings {
		for _, account := range [...]store.ID{p.Debit, p.Credit} {
			tellOwner(ctx, account, ledger.Size(ctx))
		}
	}
	return done, nil
}

// book makes a chain entry that names the transaction.
func (t *Transaction) book(ctx *fsm.Context, postings ...ledger.Posting) (err error) {
	private := []ledger.Member{ledger.Text(transactionID, string(t.ID))}
	if ledger.IsSystem(postings[0].Debit) && ledger.IsSystem(postings[0].Credit) {
		_, err = ledger.Post(ctx, &ledger.Transaction{
			Tenant: identity.VirtuOZ, Module: booking.Module, Kind: kinds[t.Type], Currency: t.Currency, Amount: int64(t.Amount), Postings: postings, Private: private,
		})
	} else {
		_, err = move(ctx, t.Type, "", private, postings)
	}
	return err
}

// post books a transaction and stores it. Postings of nothing are left out.
func (t *Transaction) post(ctx *fsm.Context, postings ...ledger.Posting) error {
	postings = slices.DeleteFunc(postings, func(p ledger.Posting) bool { return p.Amount == 0 })
	if err := t.book(ctx, postings...); err != nil {
		return err
	}
	t.Height = ledger.Size(ctx)
	t.Legs = legsOf(ctx, ledger.FactAt(ctx, t.Height-1).Legs)
	t.become(ctx, Posted, t.Height)
	t.markTwins(ctx, postings[0].Credit)
	return nil
}

func legsOf(r store.Reader, posted []ledger.Leg) (legs []Leg) {
	for _, leg := range posted {
		a, _ := ledger.Get(r, leg.Account)
		legs = append(legs, Leg{leg.Account, a.Owner, leg.Net})
	}
	return legs
}

// credit posts a transaction from an account to its customer.
func (t *Transaction) credit(ctx *fsm.Context, from store.ID) error {
	p, err := open(ctx, t.User, t.Currency)
	if err != nil {
		return err
	}
	return t.post(ctx, ledger.Posting{Debit: from, Credit: p.Wallet, Amount: t.Amount})
}

// capture posts a debit that was held.
func (t *Transaction) capture(ctx *fsm.Context, rail string) error {
	if err := t.release(ctx); err != nil {
		return err
	}
	return t.post(ctx, ledger.Posting{Debit: t.wallet(ctx), Credit: house(ledger.Payout, t.Currency, rail), Amount: t.Amount})
}
