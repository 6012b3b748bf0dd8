package binding

import (
	"bytes"
	"encoding/json/jsontext"
	"strings"
)

// MaxDepth is how deep the JSON of a request may nest.
const MaxDepth = 32

const (
	errNotObject = Because("must be a JSON object")
	errTooDeep   = Because("must not nest deeper than 32 levels")
	errZero      = Because("must not contain U+0000")
)

// CanonicalJSON appends the body to dst in the canonical form of RFC 8785.
func CanonicalJSON(dst, body []byte) ([]byte, error) {
	start := len(dst)
	dst = append(dst, body...)
	canonical := jsontext.Value(dst[start:])
	if err := canonical.Canonicalize(); err != nil {
		return dst[:start], err
	}
	return append(dst[:start], canonical...), nil
}

// CheckShape refuses a body that nests too deep, has too many members or holds U+0000, all of
// which the library lets pass. It builds nothing, so it comes before any parser.
func CheckShape(body []byte) error {
	if mayExceed(body) {
		switch depth, members := measure(body); {
		case depth > MaxDepth:
			return errTooDeep
		case members > MaxMembers:
			return errTooManyMembers
		}
	}
	if holdsZero(body) {
		return errZero
	}
	return nil
}

const escapedZero = `\u0000`

// holdsZero tells whether a string of valid JSON holds U+0000. JSON can write
// it only as an escape; a backslash before that makes it plain text.
func holdsZero(body []byte) bool {
	for from := 0; ; {
		found := bytes.Index(body[from:], []byte(escapedZero))
		if found < 0 {
			return false
		}
		at := from + found
		before := at
		for before > 0 && body[before-1] == '\\' {
			before--
		}
		if (at-before)%2 == 0 {
			return true
		}
		from = at + len(escapedZero)
	}
}

// AppendText appends text as a JSON string. Invalid UTF-8 is replaced.
func AppendText(dst []byte, text string) []byte {
	quoted, err := appendQuoted(dst, text)
	if err != nil {
		quoted, _ = jsontext.AppendQuote(dst, strings.ToValidUTF8(text, "\uFFFD"))
	}
	return quoted
}
