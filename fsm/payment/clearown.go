package payment

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
)

// The kinds of chain entries for movements on the bank account that involve no customer's money.
const (
	chargeEntry   = "bank-charge"
	interestEntry = "bank-interest"
	capitalEntry  = "bank-capital"
	returnEntry   = "bank-return"
)

// unmatchedID is the name of the field in which a chain entry or an audit row records the id of an Unmatched row.
const unmatchedID = "unmatchedId"

// ownEntries has the kind of chain entry for each way of booking a line as the company's own money.
var ownEntries = map[ClearAs]string{AsCharge: chargeEntry, AsInterest: interestEntry, AsCapital: capitalEntry}

// IsOwn reports whether a line that is cleared in this way is the company's own money.
func (as ClearAs) IsOwn() bool { return ownEntries[as] != "" }

// OwnAccount returns the code of the account to which the line is posted when it is cleared as a charge, capital or
// interest.
func (u *Unmatched) OwnAccount(as ClearAs) string {
	switch {
	case as == AsCharge:
		return ledger.BankCharges
	case as == AsCapital:
		return ledger.Capital
	case u.Debit:
		return ledger.InterestPaid
	}
	return ledger.InterestEarned
}

// bookOwn posts a line as the operator's own expense, revenue or equity.
func (u *Unmatched) bookOwn(ctx *fsm.Context, as ClearAs) error {
	e := bankEntry{kind: ownEntries[as], tenant: u.Tenant, currency: u.Currency, against: u.OwnAccount(as), amount: u.Amount, debit: u.Debit}
	defer u.traceToPostingAfter(ctx, ledger.Size(ctx))
	_, err := e.post(ctx, ledger.Text(unmatchedID, string(u.ID)))
	return err
}

// bankEntry is one posting between ledger.Bank and another system account of the tenant.
type bankEntry struct {
	kind, tenant, currency string
	against                string // code of the other account
	amount                 ledger.Amount
	debit                  bool // a debit in the statement's sense: money leaves the bank account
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
