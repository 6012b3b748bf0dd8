package client

import (
	"bytes"
	"encoding/json"
)

// largestExact is 2^53-1. A float64 holds every integer up to it.
const largestExact = "9007199254740991"

// unmarshalExactly is json.Unmarshal, except that it never rounds an integer that goes into an any.
func unmarshalExactly(body []byte, out any) error {
	if !hasLargeNumber(body) || !json.Valid(body) {
		return json.Unmarshal(body, out)
	}
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()
	return decoder.Decode(out)
}

// hasLargeNumber reports whether JSON has, outside its strings, a run of digits above largestExact.
func hasLargeNumber(body []byte) bool {
	isInString := false
	for at := 0; at < len(body); at++ {
		switch {
		case body[at] == '"':
			isInString = !isInString
		case isInString && body[at] == '\\':
			at++
		case !isInString && isDigit(body[at]):
			begin := at
			for at+1 < len(body) && isDigit(body[at+1]) {
				at++
			}
			digits := body[begin : at+1]
			if len(digits) > len(largestExact) || len(digits) == len(largestExact) && string(digits) > largestExact {
				return true
			}
		}
	}
	return false
}

func isDigit(b byte) bool { return '0' <= b && b <= '9' }
