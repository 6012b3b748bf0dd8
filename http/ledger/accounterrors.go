package ledger

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/store"
)

// markRepeat sets IsRepeat if a request is the one that opened its account, and the account's limits or metadata have
// changed since. The command cannot find that out, because only the node can decrypt the account's first metadata.
// After an erasure nobody knows that metadata, so any matches, and the request's texts are kept out of the log.
func (a *area) markRepeat(v *store.View, l book.Ledger, wanted *book.Opening, wantedTexts texts) {
	found, exists := ledger.Named(v, l.Name, wanted.Name)
	if !exists {
		return
	}
	open := a.textsIn(v)
	wasErased := book.WasErased(v, &found)
	isAsWanted := func(has book.Account) bool {
		return hasKindAndCurrency(&found, *wanted) && len(differingTerms(&has.State, *wanted, wasErased || haveSameMetadata(open(has.Texts), wantedTexts))) == 0
	}
	if isAsWanted(book.Describe(v, found)) {
		wanted.IsRepeat = wasErased
	} else {
		wanted.IsRepeat = isAsWanted(book.AsOpened(v, found))
	}
	if wasErased {
		wanted.Texts = book.Texts{}
	}
}

func haveSameMetadata(a, b texts) bool { return maps.Equal(a.Metadata, b.Metadata) }

// explainOpening adds to the refusal of a new account what the ledger already has. The command's rejection cannot say that,
// because its details are part of the replicated state. Any other error is returned unchanged.
func (a *area) explainOpening(c *api.Call, wanted book.Opening, wantedTexts texts, err error) error {
	exists := errors.Is(err, book.ErrAccountExists)
	if !exists && !errors.Is(err, book.ErrUnknownCurrency) {
		return err
	}
	problem := api.ProblemOf(err, true)
	// If the state cannot be read, the refusal keeps its general message.
	_ = a.readAgain(c, func(v *store.View, l book.Ledger) error {
		if exists {
			found, _ := ledger.Named(v, l.Name, wanted.Name)
			hasTexts := a.textsIn(v)(book.Describe(v, found).Texts)
			problem.Detail = describeExisting(&found, wanted, differingTerms(&found, wanted, book.WasErased(v, &found) || haveSameMetadata(hasTexts, wantedTexts)))
		} else {
			problem.Detail = describeCurrency(v, l, wanted.Currency)
		}
		return nil
	})
	return problem
}

func hasKindAndCurrency(found *ledger.Account, wanted book.Opening) bool {
	return found.Kind == wanted.Kind && found.Currency == wanted.Currency
}

// differingTerms names the changeable properties in which an account differs from a request.
func differingTerms(has *ledger.Account, wanted book.Opening, metadataMatches bool) (names []string) {
	if book.OverdraftOf(has) != wanted.Overdraft {
		names = append(names, "overdraft")
	}
	if book.CeilingOf(has) != *cmp.Or(wanted.Ceiling, new(book.Unlimited)) {
		names = append(names, "ceiling")
	}
	if !metadataMatches {
		names = append(names, "metadata")
	}
	return names
}

func describeExisting(found *ledger.Account, wanted book.Opening, differing []string) string {
	text := fmt.Sprintf("Account %s already exists, with type %s and currency %s", wanted.Name, book.KindNames[found.Kind], found.Currency)
	if !hasKindAndCurrency(found, wanted) {
		return text + ". These cannot be changed, so choose another name."
	}
	return fmt.Sprintf("%s, but differs in %s. Change that with PATCH %s/accounts/%s.", text, cmp.Or(strings.Join(differing, " and "), "its terms"), Prefix, wanted.Name)
}

func describeCurrency(v *store.View, l book.Ledger, code string) string {
	capitals := strings.ToUpper(strings.TrimSpace(code))
	if _, isKnown := book.Decimals(v, l.Name, capitals); isKnown {
		return fmt.Sprintf("The currency %q is unknown. Currency codes are written in capitals, so send %s.", code, capitals)
	}
	return fmt.Sprintf("The currency %q is not in ISO 4217. Use a code such as EUR, or first define your own currency with PUT %s/currencies/{code}.", code, Prefix)
}
