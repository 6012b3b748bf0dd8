// Package transactions is what staff do with money: manual entries, approvals, flags and
// reconciliation (contract, section 13).
package transactions

import (
	"iter"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

type area struct{ api.Services }

var words = api.Codes{
	funds.ErrNotFound.Code: wire.NotFound, funds.ErrNoCustomer.Code: wire.NotFound, funds.ErrReference.Code: wire.AlreadyExists,
	payment.ErrStatedBefore.Code: {
		Status: wire.AlreadyExists.Status, Code: wire.AlreadyExists.Code,
		Message: "A bank statement already credited this amount to the customer within the last week. If this is a second payment, import the statement that lists it.",
	},
}

// New makes the area.
func New(s api.Services) []api.Area {
	const all, one = "/admin/transactions", "/admin/transactions/{tx_id}"
	a := &area{s}
	return []api.Area{wire.Area("transactions", "Transactions", words,
		api.Get(all, a.list, api.Spec{Summary: "List what waits for staff, or all transactions of a customer", Permission: rbac.ReadTransactions}),
		api.Post(all, a.enter, api.Spec{
			Summary: "Enter a manual credit or debit", Permission: rbac.EnterTransaction, Status: http.StatusCreated, Rate: api.RateMoney,
			Description: "It waits for a second person; a debit is held meanwhile. " +
				"Give the entry the reference that the bank's statement will have. Otherwise its line stays unmatched as maybe_repeat, and staff must dismiss it. " +
				"A credit is refused if a statement line of the last seven days has credited the same amount to that customer. " +
				"The approval gets invalid_state if a deposit or a reversal has since moved the same amount for that customer, " +
				"if the bank has recalled the credit with this reference, or if the debit with this reference is booked. " +
				"The line of an approved manual debit cannot be taken from the customer again, so dismiss it. " +
				"An entry that its author withdraws is declined, and a new one needs another reference.",
			Rejections: funds.Enter.Rejects,
		}),
		api.Get(one, a.get, api.Spec{Summary: "Read a transaction", Permission: rbac.ReadTransactions, Rejections: fsm.Rejections{funds.ErrNotFound}}),
		api.Post(one+"/flag", a.flag, api.Spec{
			Summary: "Flag a transaction for review", Permission: rbac.FlagTransaction, Rejections: funds.Flag.Rejects,
			Description: "The customer is not told. While it is flagged, a pending transaction is neither approved nor given to the bank.",
		}),
		api.Post(one+"/resolve", a.resolve, api.Spec{
			Summary: "Decide a pending or flagged transaction", Permission: rbac.ResolveTransaction, Rate: api.RateMoney, Rejections: funds.Resolve.Rejects,
			Description: "Money in suspense is not cleared: it is reversed, given to a customer by a manual credit, or entered as own money.",
		}),
		api.Post(one+"/own-money", a.enterOwn, api.Spec{
			Summary: "Enter a bank deposit in suspense as interest or capital", Permission: rbac.EnterTransaction, Status: http.StatusCreated, Rate: api.RateMoney,
			Description: "The entry takes all that the deposit has in suspense, and waits for a second person. Reversing the entry puts the money back into suspense.",
			Rejections:  funds.EnterOwn.Rejects,
		}),
		api.Post(one+"/reconcile", a.reconcile, api.Spec{
			Summary: "Compare a transaction with a line of a statement", Permission: rbac.ReconcileTransaction, Rejections: funds.Reconcile.Rejects,
			Description: "A match settles a submitted payout.",
		}),
	)}
}

// people reads texts as long as they are kept: a review outlasts the account of its writer.
func (a *area) people(v *store.View) *personal.Reader {
	people := a.Personal.In(v)
	people.Auditor = true
	return people
}

type listRequest struct {
	wire.Page
	Status funds.Queue `query:"status" validate:"omitempty,oneof=pending flagged"`
	User   store.ID    `query:"user" validate:"max=100"`
}

func (in *listRequest) rows(v *store.View) iter.Seq2[store.Cursor, funds.Transaction] {
	switch {
	case in.User == "":
		return funds.Waiting(v, in.Status, in.Cursor.Store())
	case in.Status == "":
		return funds.OfUser(v, in.User, in.Cursor.Store())
	}
	return funds.WaitingOf(v, in.User, in.Status, in.Cursor.Store())
}

func (a *area) list(c *api.Call, in listRequest) (out wire.List[Transaction], err error) {
	err = c.Read(func(v *store.View) error {
		people := a.people(v)
		page, next := store.Collect(in.rows(v), in.Size())
		for _, t := range page {
			if !t.ConcernsPerson(v, store.ID(c.Actor().ID)) {
				out.Items = append(out.Items, Show(t, people.Text))
			}
		}
		out.Next = wire.Text(next.String())
		return nil
	})
	return out, err
}

type byID struct {
	ID store.ID `path:"tx_id"`
}

func (a *area) get(c *api.Call, in byID) (out Transaction, err error) {
	err = c.Read(func(v *store.View) error {
		t, ok := funds.Get(v, in.ID)
		if !ok || t.ConcernsPerson(v, store.ID(c.Actor().ID)) {
			return funds.ErrNotFound
		}
		out = Show(t, a.people(v).Text)
		return nil
	})
	return out, err
}
