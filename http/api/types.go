package api

import "coffer/http/api/binding"

// The types that requests and responses are declared with. They are defined in package
// binding, and named here so that a handler needs only this package.
type (
	Bound           = binding.Bound
	Cursor          = binding.Cursor
	Field           = binding.Field
	Integer         = binding.Integer
	JSON            = binding.JSON
	Optional[T any] = binding.Optional[T]
	Time            = binding.Time
	Violation       = binding.Violation
)

// UTC is the offset that the methods of a Bound take where days begin at midnight UTC.
const UTC = binding.UTC
