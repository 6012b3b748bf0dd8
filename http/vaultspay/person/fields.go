package person

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"coffer/fsm/holder"
	"coffer/http/personal"
	"coffer/http/secret"
)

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
func open[T any](people *personal.Reader, fields []holder.Field, defaults T) T {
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
