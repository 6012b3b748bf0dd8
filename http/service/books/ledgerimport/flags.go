package ledgerimport

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"coffer/fsm/ledger/book"
)

// Translate reads the values of --currency, --type and --id-prefix, which translate another system's file.
func (o *Options) Translate(currencies, types []string, idPrefix string) error {
	var errCurrencies, errTypes error
	o.Currencies, errCurrencies = pairsOf("--currency", "'$=USD'", currencies, book.IsName)
	o.Types, errTypes = pairsOf("--type", "'savings=asset', with asset, liability, equity, revenue or expense", types, func(kind string) bool {
		return slices.Index(book.KindNames[:], kind) > 0
	})
	o.IDPrefix = idPrefix
	if idPrefix != "" && (!book.IsName(idPrefix) || len(idPrefix) > 100) {
		return fmt.Errorf("--id-prefix %q must be at most 100 letters, digits, _, . and -", idPrefix)
	}
	return errors.Join(errCurrencies, errTypes)
}

// pairsOf reads the values of a flag such as NAME=VALUE. A name may be empty, or hold an equals sign itself.
func pairsOf(flag, example string, given []string, fits func(value string) bool) (map[string]string, error) {
	pairs := map[string]string{}
	for _, pair := range given {
		at := strings.LastIndexByte(pair, '=')
		if at < 0 || !fits(pair[at+1:]) {
			return nil, fmt.Errorf("%s %q must have a form such as %s", flag, pair, example)
		}
		if _, twice := pairs[pair[:at]]; twice {
			return nil, fmt.Errorf("%s names %q twice: give it only once", flag, pair[:at])
		}
		pairs[pair[:at]] = pair[at+1:]
	}
	return pairs, nil
}
