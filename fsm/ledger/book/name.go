package book

// MaxName is the most bytes of the name of an account or a ledger.
const MaxName = 200

// IsName tells the name of an account: segments of ASCII letters, digits, _, . and - that are joined
// by colons, beginning with a letter or digit. That of a ledger is one such segment.
func IsName(name string) bool {
	for i := range len(name) {
		c := name[i]
		isLetter := c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z'
		isDigit := c >= '0' && c <= '9'
		isMark := c == '_' || c == '.' || c == '-'
		isInside := i > 0 && i < len(name)-1
		switch {
		case isLetter, isDigit:
		case isMark && i > 0:
		case c == ':' && isInside && name[i-1] != ':':
		default:
			return false
		}
	}
	return name != "" && len(name) <= MaxName
}
