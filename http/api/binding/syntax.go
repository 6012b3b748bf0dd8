package binding

// IsID tells whether text is an id: two to five lower-case letters, "_" and 8 to
// 64 lower-case hexadecimal digits, or a UUID.
func IsID(text string) bool {
	letters := 0
	for letters < len(text) && text[letters] >= 'a' && text[letters] <= 'z' {
		letters++
	}
	if letters < 2 || letters > 5 || letters == len(text) || text[letters] != '_' {
		return isUUID(text)
	}
	digits := text[letters+1:]
	if len(digits) < 8 || len(digits) > 64 {
		return false
	}
	for i := range len(digits) {
		if !hexDigit[digits[i]] {
			return false
		}
	}
	return true
}

// hexDigit is looked up: of random digits no processor can predict a comparison.
var hexDigit = func() (is [256]bool) {
	for _, c := range "0123456789abcdef" {
		is[c] = true
	}
	return is
}()

// isUUID accepts upper-case digits too (RFC 9562, section 4).
func isUUID(text string) bool {
	if len(text) != 36 {
		return false
	}
	for i := range len(text) {
		c := text[i]
		if i == 8 || i == 13 || i == 18 || i == 23 {
			if c != '-' {
				return false
			}
			continue
		}
		if (c < '0' || c > '9') && (c|0x20 < 'a' || c|0x20 > 'f') {
			return false
		}
	}
	return true
}
