package ledger

import (
	"cmp"
	"encoding/json/v2"
	"fmt"
	"strings"

	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/http/service/books"
	"coffer/store"
)

// texts are a description and metadata, which are stored encrypted.
type texts books.Texts

// annotated holds the metadata field of a request, both as it was sent and as Check has parsed it.
type annotated struct {
	Metadata api.JSON `json:"metadata,omitzero" validate:"omitempty,object" values:"string" doc:"Up to 32 pairs of texts, stored encrypted. A name has at most 64 characters, a value 512"`

	pairs map[string]string
}

// Check parses and validates the metadata. Each struct that embeds annotated calls it again, and those later calls do nothing.
func (m *annotated) Check() *api.Violation {
	if len(m.Metadata) == 0 || m.pairs != nil {
		return nil
	}
	pairs, ok := binding.PlainPairs(m.Metadata)
	if !ok {
		pairs, ok = decodePairs(m.Metadata)
	}
	if !ok {
		return &api.Violation{Field: "metadata", Reason: "must have only strings as values"}
	}
	for name, value := range pairs {
		ok = ok && books.FitsPair(name, value)
	}
	if !ok || len(pairs) > book.MaxPairs {
		return &api.Violation{Field: "metadata", Reason: "must have at most 32 keys of 1 to 64 characters, each with a string of at most 512 characters"}
	}
	m.pairs = pairs
	return nil
}

// decodePairs decodes a JSON object whose values are all strings. It refuses null values.
func decodePairs(object api.JSON) (pairs map[string]string, ok bool) {
	var given map[string]*string
	if json.Unmarshal(object, &given) != nil {
		return nil, false
	}
	pairs = make(map[string]string, len(given))
	for name, value := range given {
		if value == nil {
			return nil, false
		}
		pairs[name] = *value
	}
	return pairs, true
}

// fitPairs reports whether there are at most maxPairs pairs, and no name or value has an invalid length. A value may be nil.
func fitPairs(pairs map[string]*string, maxPairs int) bool {
	for name, value := range pairs {
		if !books.FitsPair(name, *cmp.Or(value, new(string))) {
			return false
		}
	}
	return len(pairs) <= maxPairs
}

// shown returns the metadata for a response. It is always a JSON object, with its names sorted.
func (t texts) shown() api.JSON {
	if len(t.Metadata) == 0 {
		return api.JSON("{}")
	}
	return books.AppendPairs(nil, t.Metadata)
}

func (a *area) textsIn(v *store.View) func(sealed string) texts { return textsOf(a.Personal.In(v)) }

func textsOf(people *personal.Reader) func(sealed string) texts {
	return func(sealed string) texts { return personal.Value[texts](people, sealed) }
}

// seal encrypts texts, and hashes the metadata pairs so that lists can filter by them.
func (a *area) seal(c *api.Call, kind string, t texts) (book.Texts, error) {
	return books.Texts(t).Stored(c, a.Personal, c.Actor().Tenant, kind)
}

// open decrypts the description and metadata in the result of a command. The command is committed, so a failure is reported as
// api.ErrOutcomeUnknown: the client must not conclude that nothing has changed.
func (a *area) open(c *api.Call, sealed string) (texts, error) {
	if sealed == "" {
		return texts{}, nil
	}
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return texts{}, fmt.Errorf("%w: decrypt the result: %s", api.ErrOutcomeUnknown, err.Error())
	}
	return personal.Parse[texts](key.Text(sealed)), nil
}

// metadataPrefix begins the name of each query parameter that filters by metadata.
const metadataPrefix = "metadata."

// wantedTags returns the hashes of the metadata pairs by which the query filters.
func (a *area) wantedTags(c *api.Call, kind string) ([]store.Bytes16, error) {
	pairs := map[string]string{}
	for parameter, values := range c.Request().URL.Query() {
		if name, ok := strings.CutPrefix(parameter, metadataPrefix); ok {
			if pairs[name] = values[0]; len(values) > 1 || name == "" || len(pairs) > book.MaxPairs {
				return nil, api.Invalid("metadata", "must be given as metadata.NAME=value, with at most 32 different names")
			}
		}
	}
	return books.Tags(c, a.Personal, c.Actor().Tenant, kind, pairs)
}
