package person

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/api/secret"
)

// Texts decrypts: a personal.Reader in a view, or Under.
type Texts interface{ Text(stored string) string }

// Under reads the result of a command with the key of its holder, and without a view.
type Under struct{ Key *secret.Key }

// Text returns a text as it was written.
func (u Under) Text(stored string) string {
	if _, sealed := secret.KeyOf(stored); !sealed {
		return stored
	}
	text, err := u.Key.Open(stored)
	if err != nil {
		panic(err) // better no answer than one without names
	}
	return text
}

// Seal encrypts each member of a record that is not null by itself.
func Seal(key *secret.Key, record any) (fields []holder.Field) {
	members := convert(record, map[string]json.RawMessage{})
	for _, name := range slices.Sorted(maps.Keys(members)) {
		if value := string(members[name]); value != "null" {
			fields = append(fields, holder.Field{Name: name, Sealed: key.Seal(value)})
		}
	}
	return fields
}

// open reads what Seal wrote over some defaults.
func open[T any](people Texts, fields []holder.Field, defaults T) T {
	members := map[string]json.RawMessage{}
	for _, f := range fields {
		if value := people.Text(f.Sealed); value != "" {
			members[f.Name] = json.RawMessage(value)
		}
	}
	return convert(members, defaults)
}

func convert[T any](from any, to T) T {
	if text, err := json.Marshal(from); err != nil || json.Unmarshal(text, &to) != nil {
		panic(fmt.Errorf("a %T is no %T", from, to)) // the error would quote it
	}
	return to
}
