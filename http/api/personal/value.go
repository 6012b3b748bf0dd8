package personal

import (
	"encoding/json"
	"fmt"

	"coffer/http/api/secret"
)

// SealValue encrypts a record of texts, numbers and valid JSON as one text.
func SealValue(key *secret.Key, value any) string {
	text, err := json.Marshal(value)
	if err != nil {
		panic(fmt.Errorf("seal a %T: %w", value, err))
	}
	return key.Seal(string(text))
}

// Value reads what SealValue wrote. It is zero once its key is destroyed.
func Value[T any](r *Reader, stored string) T { return Parse[T](r.Text(stored)) }

// Parse is Value for a text that is decrypted already, as in the result of a command.
func Parse[T any](text string) (value T) {
	if text != "" && json.Unmarshal([]byte(text), &value) != nil {
		panic(fmt.Errorf("an encrypted text is no %T", value)) // the error would quote it
	}
	return value
}
