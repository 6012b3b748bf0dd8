package funds

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Match says whether a bank's line fits a transaction. It is empty while none was compared.
type Match string

// The results of a comparison.
const (
	Matched    Match = "matched"
	Mismatched Match = "mismatched"
)

// Reconciliation is the latest comparison of a transaction with a line of a statement.
type Reconciliation struct {
	Status     Match         `cbor:"1,keyasint,omitempty"`
	External   string        `cbor:"2,keyasint,omitempty"`
	Difference ledger.Amount `cbor:"3,keyasint,omitempty"` // what the line has more; 0 for another currency
	By         store.ID      `cbor:"4,keyasint,omitempty"` // nobody where the statement was imported
}

func (r *Reconciliation) matchedByHand() bool { return r.Status == Matched && r.By != "" }

var byLine = store.AddUnique(transactions, "line", func(t *Transaction) (store.Text, bool) {
	return store.Text(t.Reconciliation.External), t.Reconciliation.matchedByHand()
})

// StatementLine is the input of Reconcile.
type StatementLine struct {
	ID        store.ID      `cbor:"1,keyasint"` // of the transaction
	External  string        `cbor:"2,keyasint"`
	Amount    ledger.Amount `cbor:"3,keyasint"`
	Currency  string        `cbor:"4,keyasint"`
	ValueDate string        `cbor:"5,keyasint"`
}

// Reconcile compares a transaction with a line of a statement. A match settles a submitted
// payout; a mismatch is flagged.
var Reconcile = fsm.Command[StatementLine, Transaction]{
	Name: "funds.reconcile/1", Rejects: rbac.ReconcileTransaction.Rejections().And(ErrNotFound, member.ErrState, ErrReference),
	Words: fsm.Words{
		Title: "Match with the bank",
		Act:   "match transaction {transaction:ID} with {sum:Amount} at the bank",
		Group: "money",
	},
}

func reconcile(ctx *fsm.Context, c StatementLine) (Transaction, error) {
	t, err := find(ctx, rbac.ReconcileTransaction, c.ID)
	switch {
	case err != nil:
		return t, err
	case t.Status != Posted && !t.Submitted(), t.Submitted() && new(t.carrier(ctx)).Unpaid(ctx, c.External):
		return t, t.wrongState()
	case t.Reconciliation.matchedByHand():
		return t, member.InState(Matched)
	case c.belongsToAnother(ctx, &t):
		return t, ErrReference
	}
	settles := t.Submitted() && c.compare(&t).Status == Matched
	if settles && WriteOffTakesTwo(ctx) && !t.agreeOnMatch(ctx, c.External) {
		return t, nil
	}
	t.Reconciliation = c.compare(&t)
	t.Reconciliation.By = actingUser(ctx)
	t.note(ctx, fsm.Text("reconciliation", string(t.Reconciliation.Status)), fsm.Text("external_reference", c.External), fsm.Text("value_date", c.ValueDate))
	switch {
	case t.Reconciliation.Status == Mismatched:
		t.raise(ctx, actingUser(ctx))
	case t.Submitted():
		t.External = c.External
		err = t.state(ctx, true, c.External)
	}
	return t, err
}

func (c *StatementLine) belongsToAnother(r store.Reader, t *Transaction) bool {
	_, reconciled := byLine.Get(r, store.Text(c.External))
	p, booked := payment.Find(r, identity.VirtuOZ, payment.Bank, c.External)
	return reconciled || booked && max(p.In.Record, p.Out.Record) != t.Record
}

func (c *StatementLine) compare(t *Transaction) Reconciliation {
	switch {
	case c.Currency != t.Currency:
		return Reconciliation{Status: Mismatched, External: c.External}
	case c.Amount != t.Amount:
		return Reconciliation{Status: Mismatched, External: c.External, Difference: c.Amount - t.Amount}
	}
	return Reconciliation{Status: Matched, External: c.External}
}
