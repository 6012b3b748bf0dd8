package payment

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
)

// The kinds of chain entries that move money at the bank which is no customer's.
const (
	chargeEntry   = "bank-charge"
	interestEntry = "bank-interest"
	returnEntry   = "bank-return"
)

// unmatchedID is the member of a chain entry or an audit row that names a line.
const unmatchedID = "unmatchedId"

// OwnAccount is the code of the account that takes a line as a charge or as interest.
func (u *Unmatched) OwnAccount(as ClearAs) string {
	switch {
	case as == AsCharge:
		return ledger.BankCharges
	case u.Debit:
		return ledger.InterestPaid
	}
	return ledger.InterestEarned
}

// bookOwn posts a line as the operator's own expense or revenue.
func (u *Unmatched) bookOwn(ctx *fsm.Context, as ClearAs) error {
	kind := interestEntry
	if as == AsCharge {
		kind = chargeEntry
	}
	e := bankEntry{kind: kind, tenant: u.Tenant, currency: u.Currency, against: u.OwnAccount(as), amount: u.Amount, debit: u.Debit}
	_, err := e.post(ctx, ledger.Text(unmatchedID, string(u.ID)))
	return err
}

// bankEntry is one posting between ledger.Bank and another account of the tenant's own.
type bankEntry struct {
	kind, tenant, currency string
	against                string // code of the other account
	amount                 ledger.Amount
	debit                  bool // as a statement says it: the money leaves the bank account
}

func (e bankEntry) post(ctx *fsm.Context, private ...ledger.Member) (ledger.Posted, error) {
	posting := ledger.Posting{Debit: ledger.System(e.tenant, ledger.Bank, e.currency), Credit: ledger.System(e.tenant, e.against, e.currency), Amount: e.amount}
	if e.debit {
		posting.Debit, posting.Credit = posting.Credit, posting.Debit
	}
	return ledger.Post(ctx, &ledger.Transaction{
		Tenant: e.tenant, Module: e.tenant, Kind: e.kind, Currency: e.currency, Amount: int64(e.amount),
		Postings: []ledger.Posting{posting}, Private: private,
	})
}
