package wire

import (
	"strings"

	"coffer/http/api"
	"coffer/http/api/binding"
)

// ID is a positive integer of a body or a query, also as a string; 0 when it is absent.
// Amounts and other numbers are api.Integer.
type ID uint64

// UnmarshalJSON reads a number or a string of one.
func (id *ID) UnmarshalJSON(value []byte) error {
	var number api.Integer
	if err := number.UnmarshalJSON(value); err != nil {
		return err
	}
	if number.Set && number.Value < 1 {
		return binding.Reason("must be a positive integer")
	}
	*id = ID(number.Value)
	return nil
}

// PathID is an id in a path. An integer that nothing can have is 0; all else gives 1401.
type PathID uint64

// UnmarshalJSON reads a string of a number.
func (id *PathID) UnmarshalJSON(value []byte) error {
	text := strings.Trim(string(value), `"`)
	if digits := strings.TrimPrefix(text, "-"); digits == "" || strings.Trim(digits, "0123456789") != "" {
		return binding.Reason("must be an integer")
	}
	number, _ := binding.ParseInteger(text)
	*id = PathID(max(0, number))
	return nil
}

// ByID is the input, or a part of it, of a route with {id}.
type ByID struct {
	ID PathID `path:"id"`
}

// OrNull is a member of an answer that is null in place of its zero value.
func OrNull[T comparable](value T) *T {
	var zero T
	if value == zero {
		return nil
	}
	return &value
}

// TransactionID is a UUID, or the id of a record.
type TransactionID string

// UnmarshalJSON takes a number too. What is neither names no transaction.
func (id *TransactionID) UnmarshalJSON(value []byte) error {
	if string(value) != "null" {
		*id = TransactionID(strings.Trim(string(value), `"`))
	}
	return nil
}
