package binding

import (
	"bytes"
	"slices"
	"unicode/utf8"
)

// A plain value is JSON that has no other spelling: RFC 8785 and the library both write it as it stands.
// Each function here that finds one returns its length, or 0 if the bytes begin with anything else.

// unescaped has the characters of ASCII that stand for themselves in a string.
var unescaped = func() (is [256]bool) {
	for c := ' '; c < utf8.RuneSelf; c++ {
		is[c] = c != '"' && c != '\\'
	}
	return is
}()

// plainText finds a string of valid UTF-8 without escapes. The length counts its quotes.
func plainText(data []byte) int {
	if len(data) == 0 || data[0] != '"' {
		return 0
	}
	isASCII := true
	for at := 1; at < len(data); at++ {
		switch c := data[at]; {
		case unescaped[c]:
		case c >= utf8.RuneSelf:
			isASCII = false
		case c == '"' && (isASCII || utf8.Valid(data[:at])):
			return at + 1
		default:
			return 0
		}
	}
	return 0
}

// exactDigits is how many digits always survive the floating-point form that RFC 8785 gives a number.
const exactDigits = 15

// plainInteger finds a whole number without fraction or exponent, and returns its value too.
func plainInteger(data []byte) (value int64, length int) {
	first := 0
	if len(data) > 0 && data[0] == '-' {
		first = 1
	}
	end := first
	for end < len(data) && data[end]-'0' <= 9 {
		value = 10*value + int64(data[end]-'0')
		end++
	}
	goesOn := end < len(data) && !endsValue(data[end])
	if goesOn || end == first || end-first > exactDigits || data[first] == '0' && end > 1 {
		return 0, 0
	}
	if first == 1 {
		return -value, end
	}
	return value, end
}

// plainScalar finds a string or a whole number.
func plainScalar(data []byte) int {
	_, length := plainInteger(data)
	return max(length, plainText(data))
}

// isFlatObject reports whether data is one small object of plain values, without blanks and with no name twice.
func isFlatObject(data []byte) bool {
	names := make([][]byte, 0, 8)
	for opening := byte('{'); len(data) > 0 && data[0] == opening && len(names) < cap(names); opening = ',' {
		name := data[1:][:plainText(data[1:])]
		data = data[1+len(name):]
		if len(name) == 0 {
			return opening == '{' && string(data) == "}"
		}
		isKnown := slices.ContainsFunc(names, func(other []byte) bool { return bytes.Equal(other, name) })
		if isKnown || len(data) == 0 || data[0] != ':' {
			return false
		}
		length := plainScalar(data[1:])
		if length == 0 {
			return false
		}
		names = append(names, name)
		data = data[1+length:]
	}
	return len(names) > 0 && string(data) == "}"
}

// valueLength returns where the first value ends, provided that it is valid JSON. It does not check that.
func valueLength(data []byte) int {
	depth := 0
	for at := 0; at < len(data); at++ {
		switch c := data[at]; {
		case depth == 0 && endsValue(c):
			return at
		case c == '{' || c == '[':
			depth++
		case c == '}' || c == ']':
			depth--
		case c == '"':
			at = closingQuote(data, at)
		}
	}
	return len(data)
}

// closingQuote returns where the string ends that begins at a quote. That is beyond the data if it is cut off.
func closingQuote(data []byte, at int) int {
	for at++; at < len(data) && data[at] != '"'; at++ {
		if data[at] == '\\' {
			at++
		}
	}
	return at
}

func endsValue(c byte) bool { return c == ',' || c == '}' || c == ']' || isBlank(c) }

func isBlank(c byte) bool { return c == ' ' || c == '\n' || c == '\r' || c == '\t' }
