package transactions

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// act submits a command about a transaction, whose input may need the actor's key for a note.
// It reads the texts of others first: no state is read after a command.
func act[In any](a *area, c *api.Call, id store.ID, command fsm.Command[In, funds.Transaction], input func(*secret.Key) In) (Transaction, error) {
	var key *secret.Key
	known := map[string]string{}
	err := c.Read(func(v *store.View) (err error) {
		t, _ := funds.Get(v, id)
		people := a.people(v)
		known[t.Description], known[t.Review.Note] = people.Text(t.Description), people.Text(t.Review.Note)
		key, err = a.Personal.Find(v, store.ID(c.Actor().ID))
		return err
	})
	if err != nil {
		return Transaction{}, err
	}
	t, err := command.Submit(c, a.Proposer, input(key))
	return Show(t, func(stored string) string { return cmp.Or(known[stored], key.Text(stored)) }), err
}

type flagRequest struct {
	byID
	Reason string `json:"reason" validate:"required,oneof=structuring velocity sanctions fraud mismatch other"`
	Note   string `json:"note" mod:"trim" validate:"required,max=4000"`
	Hold   bool   `json:"hold,omitempty" doc:"Freezes what is left in wallets of the money that it has brought"`
}

func (a *area) flag(c *api.Call, in flagRequest) (Transaction, error) {
	return act(a, c, in.ID, funds.Flag, func(key *secret.Key) funds.Doubt {
		return funds.Doubt{ID: in.ID, Reason: in.Reason, Note: key.Seal(in.Note), Hold: in.Hold}
	})
}

type resolveRequest struct {
	byID
	Outcome funds.Outcome `json:"outcome" validate:"required,oneof=approved declined cleared reversed withdrawn" doc:"The first two for a pending transaction, the next two for a flagged one. With the last, its author declines a manual entry"`
	Note    string        `json:"note" mod:"trim" validate:"required,max=4000"`
}

func (a *area) resolve(c *api.Call, in resolveRequest) (Transaction, error) {
	return act(a, c, in.ID, funds.Resolve, func(key *secret.Key) funds.Decision {
		return funds.Decision{ID: in.ID, Outcome: in.Outcome, Note: key.Seal(in.Note)}
	})
}

type reconcileRequest struct {
	byID
	External  string      `json:"external_reference" mod:"trim" validate:"required,max=140"`
	Amount    wire.Amount `json:"external_amount" validate:"required" code:"amount_invalid"`
	Currency  string      `json:"external_currency" validate:"required" code:"required=validation_failed,currency_unsupported"`
	ValueDate string      `json:"value_date" validate:"required,datetime=2006-01-02"`

	minor ledger.Amount
}

// Check reads the amount in its currency.
func (in *reconcileRequest) Check() (wrong *api.Violation) {
	if wrong = wire.CheckCurrency(in.Currency, "external_currency"); wrong == nil {
		in.minor, wrong = in.Amount.In(in.Currency, "external_amount")
	}
	return wrong
}

func (a *area) reconcile(c *api.Call, in reconcileRequest) (Transaction, error) {
	return act(a, c, in.ID, funds.Reconcile, func(*secret.Key) funds.StatementLine {
		return funds.StatementLine{ID: in.ID, External: in.External, Amount: in.minor, Currency: in.Currency, ValueDate: in.ValueDate}
	})
}
