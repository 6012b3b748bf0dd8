package admin

import (
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/store"
)

// LedgerChoice tells the command line which ledgers an operator may mean who has named none.
type LedgerChoice struct {
	Default  string   `json:"default,omitempty" doc:"Absent if no ledger is the obvious one"`
	WithBank []string `json:"withBank" doc:"The ledgers and payment APIs that have a bank account"`
	Created  []string `json:"created" doc:"The ledgers of the ledger API"`
}

// ledgerChoiceRoute reads the node's local state, so that a command reports the lack of a leader for its own request.
func ledgerChoiceRoute() api.Route {
	spec := api.Spec{Summary: "Which ledger a command means that names none", Auth: api.Require(operator), Read: fsm.Stale}
	return api.Get("/ledger-choice", ledgerChoice, spec)
}

func ledgerChoice(c *api.Call, _ api.Empty) (out LedgerChoice, err error) {
	err = c.Read(func(v *store.View) error {
		out = ledgerChoiceIn(v)
		return nil
	})
	return out, err
}

// ledgerChoiceIn keeps AEVION as the default wherever a script may rely on that. Otherwise the default is the only ledger
// with a bank account or, if none has one, the only ledger.
func ledgerChoiceIn(r store.Reader) LedgerChoice {
	isFurtherAccount := func(tenant string) bool { return payment.LedgerOf(tenant) != tenant }
	choice := LedgerChoice{WithBank: slices.DeleteFunc(payment.BankTenants(r), isFurtherAccount)}
	for l := range book.All(r) {
		if l.BuiltIn() {
			break // The built-in ledgers come last.
		}
		choice.Created = append(choice.Created, l.Name)
	}
	if isInUse(r, identity.AEVION) {
		choice.Default = identity.AEVION
		return choice
	}
	choice.WithBank = slices.DeleteFunc(choice.WithBank, func(name string) bool { return name == identity.AEVION })
	switch {
	case len(choice.WithBank) == 1:
		choice.Default = choice.WithBank[0]
	case len(choice.WithBank) == 0 && len(choice.Created) == 1:
		choice.Default = choice.Created[0]
	}
	return choice
}

// isInUse reports whether a payment API is served, or has ever had money, a payment or a statement line.
func isInUse(r store.Reader, platform string) bool {
	return settings.Serves(r, platform) ||
		hasAny(ledger.Supplies(r, platform)) ||
		payment.IntakeOf(r, platform).Lines > 0 ||
		countUpTo(payment.AllUnmatched(r, platform, true, nil), 1) > 0 ||
		countUpTo(payment.All(r, platform, payment.In, nil), 1) > 0
}

func hasAny[T any](items iter.Seq[T]) bool {
	for range items {
		return true
	}
	return false
}
