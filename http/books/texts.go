package books

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/go-json-experiment/json"

	"coffer/fsm/ledger/book"
	"coffer/http/personal"
	"coffer/store"
)

// Texts are what a transaction or an account stores encrypted.
type Texts struct {
	Description string            `json:"description,omitempty"`
	Metadata    map[string]string `json:"metadata,omitempty"`
}

// Seal encrypts the texts. It returns nothing for none.
func (t Texts) Seal(ctx context.Context, keys *personal.Keys) (string, error) {
	if t.Description == "" && len(t.Metadata) == 0 {
		return "", nil
	}
	key, err := keys.Of(ctx, "")
	if err != nil {
		return "", err
	}
	return personal.SealValue(key, t), nil
}

// Reference ties a client's name to the facts that a repetition must have too. It is empty without a name.
func Reference(ctx context.Context, keys *personal.Keys, text string, facts ...any) (book.Reference, error) {
	if text == "" {
		return book.Reference{}, nil
	}
	hashes, err := keys.Hashes(ctx)
	if err != nil {
		return book.Reference{}, err
	}
	canonical, err := json.Marshal(facts, json.Deterministic(true))
	hash := hashes.Name("ledger reference " + text + " " + string(canonical))
	return book.Reference{Text: text, Facts: hash[:]}, err
}

// The kinds of things with metadata. The same pair has another tag in each.
const (
	OfAccounts     = "account"
	OfTransactions = "transaction"
	OfHolds        = "hold"
)

// Bounds of a pair of metadata, in characters.
const (
	MaxPairName  = 64
	MaxPairValue = 512
)

// FitsPair tells that a name and a value are within their bounds.
func FitsPair(name, value string) bool {
	return name != "" && utf8.RuneCountInString(name) <= MaxPairName && utf8.RuneCountInString(value) <= MaxPairValue
}

// Stored encrypts the texts of a thing in a ledger, and hashes the pairs by which it is found.
func (t Texts) Stored(ctx context.Context, keys *personal.Keys, ledgerName, kind string) (book.Texts, error) {
	sealed, err := t.Seal(ctx, keys)
	if err != nil {
		return book.Texts{}, err
	}
	tags, err := Tags(ctx, keys, ledgerName, kind, t.Metadata)
	return book.Texts{Sealed: sealed, Tags: tags}, err
}

// Tags returns the keyed hashes of some pairs, sorted.
func Tags(ctx context.Context, keys *personal.Keys, ledgerName, kind string, pairs map[string]string) (tags []store.Bytes16, err error) {
	if len(pairs) == 0 {
		return nil, nil
	}
	hashes, err := keys.Hashes(ctx)
	if err != nil {
		return nil, err
	}
	for name, value := range pairs {
		tags = append(tags, hashes.Name(fmt.Sprintf("ledger tag %s %s %d %s%s", ledgerName, kind, len(name), name, value)))
	}
	slices.SortFunc(tags, func(x, y store.Bytes16) int { return bytes.Compare(x[:], y[:]) })
	return tags, nil
}
