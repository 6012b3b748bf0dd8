package rules

import (
	"bytes"
	"iter"

	"coffer/ledgerchain"
)

// These readers check no spelling, because the check of openings has: that makes them much faster
// than ledgerchain.Members. Bytes that are not canonical give nonsense, but no panic.

// members yields the names and values of an object.
func members(object []byte) iter.Seq2[[]byte, []byte] {
	return func(yield func(name, value []byte) bool) {
		if !begins(object, '{') {
			return
		}
		for rest := object; len(rest) > 1 && rest[1] == '"'; {
			end := closingQuote(rest, 1)
			if end+2 >= len(rest) {
				return
			}
			name := rest[2:end]
			var value []byte
			value, rest = cutValue(rest[end+2:])
			if !yield(name, value) {
				return
			}
		}
	}
}

// member returns the value of a member, or nil.
func member(object []byte, wanted string) []byte {
	for name, value := range members(object) {
		if string(name) == wanted {
			return value
		}
	}
	return nil
}

// unquote returns the text of a string, and nil for any other value.
func unquote(value []byte) []byte {
	if len(value) < 2 || value[0] != '"' {
		return nil
	}
	if bytes.IndexByte(value, '\\') < 0 {
		return value[1 : len(value)-1]
	}
	text, _ := ledgerchain.ParseString(value)
	return []byte(text)
}

// cutPosting splits off an array of at most three values: account, amount and currency.
func cutPosting(text []byte, parts *[3][]byte) (rest []byte, ok bool) {
	for i := 0; i < len(parts) && begins(text, "[,,"[i]); i++ {
		if parts[i], text = cutValue(text[1:]); begins(text, ']') {
			return text[1:], true
		}
	}
	return nil, false
}

// cutValue splits before the comma, colon or bracket that follows the first value.
func cutValue(text []byte) (value, rest []byte) {
	for i, depth := 0, 0; i < len(text); i++ {
		switch text[i] {
		case '"':
			i = closingQuote(text, i)
		case '[', '{':
			depth++
		case ']', '}':
			if depth--; depth < 0 {
				return text[:i], text[i:]
			}
		case ',', ':':
			if depth == 0 {
				return text[:i], text[i:]
			}
		}
	}
	return text, nil
}

// closingQuote finds the first quote after another that is not escaped.
func closingQuote(text []byte, quote int) int {
	for i := quote + 1; i < len(text); i++ {
		switch text[i] {
		case '"':
			return i
		case '\\':
			i++
		}
	}
	return len(text)
}

func begins(text []byte, first byte) bool { return len(text) > 0 && text[0] == first }
