package ledger

import (
	"fmt"
	"maps"

	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/store"
)

// inheriting is the option by which a capture or a refund gets the metadata of its hold or its original.
type inheriting struct {
	InheritMetadata bool `json:"inheritMetadata,omitempty" doc:"Copies the metadata of the hold or the original, so that one search finds both. Pairs in metadata are added to it"`
}

// addFact adds the option to the values that a repeated request must match, if it is set.
func (i inheriting) addFact(facts []any) []any {
	if i.InheritMetadata {
		return append(facts, "inheritMetadata")
	}
	return facts
}

// inherit returns the texts of a request together with the inherited metadata, if the request asks for that. The function
// source returns the sealed texts to inherit from.
func (a *area) inherit(c *api.Call, option inheriting, own texts, source func(*store.View, book.Ledger) (string, error)) (texts, error) {
	if !option.InheritMetadata {
		return own, nil
	}
	pairs := map[string]string{}
	err := read(c, func(v *store.View, l book.Ledger) error {
		sealed, err := source(v, l)
		maps.Copy(pairs, a.textsIn(v)(sealed).Metadata)
		return err
	})
	maps.Copy(pairs, own.Metadata)
	if err == nil && len(pairs) > book.MaxPairs {
		err = api.Invalid("metadata", fmt.Sprintf("must have at most %d pairs together with the inherited ones", book.MaxPairs))
	}
	own.Metadata = pairs
	return own, err
}
