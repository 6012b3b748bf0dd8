package books

import (
	"context"

	"github.com/go-json-experiment/json"

	"coffer/fsm/ledger/book"
	"coffer/http/personal"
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
