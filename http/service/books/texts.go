package books

import (
	"bytes"
	"context"
	"slices"
	"strconv"
	"unicode/utf8"

	"coffer/fsm/ledger/book"
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/store"
)

// Texts are what a transaction or an account stores encrypted.
type Texts struct {
	Description string            `json:"description,omitempty"`
	Metadata    map[string]string `json:"metadata,omitempty"`
}

// EncodedTexts are texts with their JSON, which is both what is encrypted and a fact of a Reference.
type EncodedTexts struct {
	pairs map[string]string
	json  string // empty for no texts
}

// Encode writes the JSON that the library would write of the texts, with the names in order.
func (t Texts) Encode() EncodedTexts {
	if t.Description == "" && len(t.Metadata) == 0 {
		return EncodedTexts{}
	}
	const usualBytes = 512
	object := append(make([]byte, 0, usualBytes), '{')
	if t.Description != "" {
		object = binding.AppendText(append(object, `"description":`...), t.Description)
		object = append(object, ',')
	}
	if len(t.Metadata) > 0 {
		object = AppendPairs(append(object, `"metadata":`...), t.Metadata)
		object = append(object, ',')
	}
	object[len(object)-1] = '}'
	return EncodedTexts{pairs: t.Metadata, json: string(object)}
}

// AppendPairs appends metadata as a JSON object, with its names in order.
func AppendPairs(dst []byte, pairs map[string]string) []byte {
	names := make([]string, 0, book.MaxPairs)
	for name := range pairs {
		names = append(names, name)
	}
	slices.Sort(names)
	dst = append(dst, '{')
	for i, name := range names {
		if i > 0 {
			dst = append(dst, ',')
		}
		dst = append(binding.AppendText(dst, name), ':')
		dst = binding.AppendText(dst, pairs[name])
	}
	return append(dst, '}')
}

func (e EncodedTexts) seal(ctx context.Context, keys *personal.Keys) (string, error) {
	if e.json == "" {
		return "", nil
	}
	key, err := keys.Of(ctx, "")
	if err != nil {
		return "", err
	}
	return key.Seal(e.json), nil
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
	canonical, err := encodeFacts(facts)
	hash := hashes.JoinedName("ledger reference ", text, " ", string(canonical))
	return book.Reference{Text: text, Facts: hash[:]}, err
}

// encodeFacts writes a JSON list. Hashes of these bytes are stored forever, so they must never change.
func encodeFacts(facts []any) (list []byte, err error) {
	list = append(make([]byte, 0, 256), '[')
	for i, fact := range facts {
		if i > 0 {
			list = append(list, ',')
		}
		list, err = appendFact(list, fact)
		if err != nil {
			return nil, err
		}
	}
	return append(list, ']'), nil
}

func appendFact(dst []byte, fact any) ([]byte, error) {
	switch texts, isEncoded := fact.(EncodedTexts); {
	case !isEncoded:
		return binding.AppendJSON(dst, fact)
	case texts.json == "":
		return append(dst, "{}"...), nil
	default:
		return append(dst, texts.json...), nil
	}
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

// FitsPair reports whether a name and a value are within their bounds.
func FitsPair(name, value string) bool {
	return name != "" && utf8.RuneCountInString(name) <= MaxPairName && utf8.RuneCountInString(value) <= MaxPairValue
}

// Stored encrypts the texts of a thing in a ledger, and hashes the pairs by which it is found.
func (t Texts) Stored(ctx context.Context, keys *personal.Keys, ledgerName, kind string) (book.Texts, error) {
	return t.Encode().Stored(ctx, keys, ledgerName, kind)
}

// Stored is Texts.Stored for texts that are encoded already.
func (e EncodedTexts) Stored(ctx context.Context, keys *personal.Keys, ledgerName, kind string) (book.Texts, error) {
	sealed, err := e.seal(ctx, keys)
	if err != nil {
		return book.Texts{}, err
	}
	tags, err := Tags(ctx, keys, ledgerName, kind, e.pairs)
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
	tags = make([]store.Bytes16, 0, len(pairs))
	for name, value := range pairs {
		tags = append(tags, hashes.JoinedName("ledger tag ", ledgerName, " ", kind, " ", strconv.Itoa(len(name)), " ", name, value))
	}
	slices.SortFunc(tags, func(x, y store.Bytes16) int { return bytes.Compare(x[:], y[:]) })
	return tags, nil
}
