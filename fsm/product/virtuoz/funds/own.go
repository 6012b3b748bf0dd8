package funds

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// ownAccounts has the code of the account for each type that takes money in suspense as the company's own.
var ownAccounts = map[Type]string{Interest: ledger.InterestEarned, Capital: ledger.Capital}

func (t Type) isOwn() bool { return ownAccounts[t] != "" }

// OwnEntry is the input of EnterOwn.
type OwnEntry struct {
	Source      store.ID `cbor:"1,keyasint"` // the deposit whose money is in suspense
	Type        Type     `cbor:"2,keyasint"` // Interest or Capital
	Description string   `cbor:"3,keyasint"` // encrypted
}

// EnterOwn makes a manual entry that books what a deposit has in suspense as the company's own money.
// Like every manual entry, it waits for a second person, who decides with Resolve.
var EnterOwn = fsm.Command[OwnEntry, Transaction]{
	Name: "funds.enter_own/1", Since: 6, Rejects: rbac.Rejections.And(ErrNotFound, member.ErrState),
	Words: fsm.Words{
		Title: "Entry of own money",
		Act:   "enter the money in suspense of transaction {transaction:Source} as {words:Type}",
		Group: "money",
	},
}

// MayBeOwn reports whether a transaction is a deposit of the bank that names nobody and has money in suspense.
// All other money in suspense is known to be a customer's.
func (t *Transaction) MayBeOwn(r store.Reader) bool {
	return t.Type == BankDeposit && t.User == "" && t.InSuspense(r) > 0
}

func enterOwn(ctx *fsm.Context, c OwnEntry) (Transaction, error) {
	source, err := find(ctx, rbac.EnterTransaction, c.Source)
	if err != nil {
		return Transaction{}, err
	}
	if !c.Type.isOwn() || !source.MayBeOwn(ctx) {
		return Transaction{}, source.wrongState()
	}
	t := begin(ctx, "pay", Transaction{
		Type: c.Type, Amount: source.InSuspense(ctx), Currency: source.Currency, Source: source.ID,
		Reference: Reference{Type: OfEntry}, Description: c.Description,
	})
	t.External = string(t.ID) // Each manual entry needs a reference of its own, and the bank has given this one none.
	t.Approvals.Required = int64(t.people(ctx))
	t.become(ctx, Pending, 0)
	return t, nil
}

// bookOwn posts an approved entry of EnterOwn. As after a credit to a customer, a recall of the deposit then waits for staff.
//
// The books keep customers' money apart from the company's, and check each against its own side of the bank account.
// So the money leaves the one and enters the other, in two postings that cancel each other at the bank.
func (t *Transaction) bookOwn(ctx *fsm.Context) error {
	source, _ := transactions.Get(ctx, t.Source)
	if err := covers(ctx, source.suspense(), t.Amount, t.Currency); err != nil {
		return err
	}
	leaving := ledger.Posting{Debit: source.suspense(), Credit: house(ledger.Payout, t.Currency, payment.Bank), Amount: t.Amount}
	own := t.ownPosting()
	if err := t.post(ctx, leaving, own); err != nil {
		return err
	}
	source.carrier(ctx).NoteAssigned(ctx, own.Credit, t.Amount)
	if source.InSuspense(ctx) > 0 {
		return nil
	}
	return source.endReview(ctx, Clear, "")
}

// ownPosting is what a statement line would post if staff cleared it as interest or capital.
func (t *Transaction) ownPosting() ledger.Posting {
	return ledger.Posting{Debit: house(ledger.Bank, t.Currency, ""), Credit: house(ownAccounts[t.Type], t.Currency, ""), Amount: t.Amount}
}
