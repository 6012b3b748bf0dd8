package audit

import "bytes"

// These readers check no spelling, because the check of openings has: that makes them much faster
// than ledgerchain.Members. Bytes that are not canonical give nonsense, but no panic.

// postingsOf returns the currency of a payload, and its bytes from the value of postings on.
func postingsOf(payload []byte) (currency, postings []byte) {
	for rest := payload; len(rest) > 1; {
		var name, value []byte
		if name, rest = cutValue(rest[1:]); len(rest) < 2 {
			break
		}
		if string(name) == `"postings"` {
			return currency, rest[1:]
		}
		if value, rest = cutValue(rest[1:]); string(name) == `"currency"` {
			currency = value
		}
	}
	return nil, nil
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

// closingQuote finds the first quote after another that follows an even number of backslashes.
func closingQuote(text []byte, quote int) int {
	for {
		distance := bytes.IndexByte(text[quote+1:], '"')
		if distance < 0 {
			return len(text)
		}
		quote += 1 + distance
		backslashes := 0
		for text[quote-1-backslashes] == '\\' {
			backslashes++
		}
		if backslashes%2 == 0 {
			return quote
		}
	}
}

func begins(text []byte, first byte) bool { return len(text) > 0 && text[0] == first }
