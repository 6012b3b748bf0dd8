package ledger

import (
	"errors"
	"fmt"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/store"
)

// explainOpening adds to the refusal of a new account what the ledger already has. The command's rejection cannot say that,
// because its details are part of the replicated state. Any other error is returned unchanged.
func (a *area) explainOpening(c *api.Call, wanted book.Opening, err error) error {
	exists := errors.Is(err, book.ErrAccountExists)
	if !exists && !errors.Is(err, book.ErrUnknownCurrency) {
		return err
	}
	problem := api.ProblemOf(err, true)
	// If the state cannot be read, the refusal keeps its general message.
	_ = a.readAgain(c, func(v *store.View, l book.Ledger) error {
		if exists {
			problem.Detail = describeExisting(v, l, wanted)
		} else {
			problem.Detail = describeCurrency(v, l, wanted.Currency)
		}
		return nil
	})
	return problem
}

func describeExisting(v *store.View, l book.Ledger, wanted book.Opening) string {
	found, _ := ledger.Named(v, l.Name, wanted.Name)
	text := fmt.Sprintf("Account %s already exists, with type %s and currency %s", wanted.Name, book.KindNames[found.Kind], found.Currency)
	if found.Kind != wanted.Kind || found.Currency != wanted.Currency {
		return text + ". These cannot be changed, so choose another name."
	}
	return text + ", but with another overdraft, ceiling or metadata. Change these with PATCH " + Prefix + "/accounts/" + wanted.Name + "."
}

func describeCurrency(v *store.View, l book.Ledger, code string) string {
	capitals := strings.ToUpper(strings.TrimSpace(code))
	if _, isKnown := book.Decimals(v, l.Name, capitals); isKnown {
		return fmt.Sprintf("The currency %q is unknown. Currency codes are written in capitals, so send %s.", code, capitals)
	}
	return fmt.Sprintf("The currency %q is not in ISO 4217. Use a code such as EUR, or first define your own currency with PUT %s/currencies/{code}.", code, Prefix)
}
