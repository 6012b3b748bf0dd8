package book

// MaxName is the maximum length of an account name or a ledger name, in bytes.
const MaxName = 200

// IsName reports whether name is a valid account name. Such a name begins with a letter or digit, and consists of
// segments joined by colons. A segment has ASCII letters, digits, _, . and -. A ledger name is one such segment.
func IsName(name string) bool {
	for i := range len(name) {
		c := name[i]
		isLower := c >= 'a' && c <= 'z'
		isUpper := c >= 'A' && c <= 'Z'
		isDigit := c >= '0' && c <= '9'
		isMark := c == '_' || c == '.' || c == '-'
		isInside := i > 0 && i < len(name)-1
		switch {
		case isLower, isUpper, isDigit:
		case isMark && i > 0:
		case c == ':' && isInside && name[i-1] != ':':
		default:
			return false
		}
	}
	return name != "" && len(name) <= MaxName
}
