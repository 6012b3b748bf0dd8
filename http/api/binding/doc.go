// Package binding decodes the members of a request into a struct and validates them, as its tags say.
package binding
