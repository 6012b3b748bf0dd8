package ledger

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/go-json-experiment/json"

	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/books"
	"coffer/http/personal"
	"coffer/store"
)

// Bounds of metadata.
const (
	maxPairs     = 32
	maxPairName  = 64
	maxPairValue = 512
)

// texts are what is stored encrypted.
type texts books.Texts

// annotated is the metadata of a request.
type annotated struct {
	Metadata api.JSON `json:"metadata,omitzero" validate:"omitempty,object" doc:"Up to 32 pairs of texts, stored encrypted. A name has at most 64 characters, a value 512"`

	pairs map[string]string
}

// Check reads the pairs.
func (m *annotated) Check() *api.Violation {
	if len(m.Metadata) == 0 {
		return nil
	}
	var given map[string]*string
	ok := json.Unmarshal(m.Metadata, &given) == nil && len(given) <= maxPairs
	m.pairs = make(map[string]string, len(given))
	for name, value := range given {
		if ok = ok && value != nil && name != "" && utf8.RuneCountInString(name) <= maxPairName && utf8.RuneCountInString(*value) <= maxPairValue; ok {
			m.pairs[name] = *value
		}
	}
	if !ok {
		return &api.Violation{Field: "metadata", Reason: "must have at most 32 pairs of texts, with names of 1 to 64 characters and values of at most 512"}
	}
	return nil
}

// shown is metadata as answers have it: always an object, with its names in order.
func (t texts) shown() api.JSON {
	if len(t.Metadata) == 0 {
		return api.JSON("{}")
	}
	object, _ := json.Marshal(t.Metadata, json.Deterministic(true)) // A map of valid texts cannot fail.
	return object
}

func (a *area) textsIn(v *store.View) func(sealed string) texts {
	people := a.Personal.In(v)
	return func(sealed string) texts { return personal.Value[texts](people, sealed) }
}

// seal encrypts texts, and hashes the pairs by which they are found.
func (a *area) seal(c *api.Call, kind string, t texts) (book.Texts, error) {
	sealed, err := books.Texts(t).Seal(c, a.Personal)
	if err != nil {
		return book.Texts{}, err
	}
	tags, err := a.tagsOf(c, kind, t.Metadata)
	return book.Texts{Sealed: sealed, Tags: tags}, err
}

// open decrypts the texts in the result of a command.
func (a *area) open(c *api.Call, sealed string) (texts, error) {
	if sealed == "" {
		return texts{}, nil
	}
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return texts{}, err
	}
	return personal.Parse[texts](key.Text(sealed)), nil
}

func (a *area) tagsOf(c *api.Call, kind string, pairs map[string]string) (tags []store.Bytes16, err error) {
	if len(pairs) == 0 {
		return nil, nil
	}
	hashes, err := a.Personal.Hashes(c)
	if err != nil {
		return nil, err
	}
	for name, value := range pairs {
		tags = append(tags, hashes.Name(fmt.Sprintf("ledger tag %s %s %d %s%s", c.Actor().Tenant, kind, len(name), name, value)))
	}
	slices.SortFunc(tags, func(x, y store.Bytes16) int { return bytes.Compare(x[:], y[:]) })
	return tags, nil
}

// metadataPrefix begins the parameters of a query that name a pair.
const metadataPrefix = "metadata."

// wantedTags are the hashes of the pairs that a query names.
func (a *area) wantedTags(c *api.Call, kind string) ([]store.Bytes16, error) {
	pairs := map[string]string{}
	for parameter, values := range c.Request().URL.Query() {
		if name, ok := strings.CutPrefix(parameter, metadataPrefix); ok {
			if pairs[name] = values[0]; len(values) > 1 || name == "" || len(pairs) > maxPairs {
				return nil, api.Invalid("metadata", "must be asked for as metadata.NAME=value, with at most 32 different names")
			}
		}
	}
	return a.tagsOf(c, kind, pairs)
}
