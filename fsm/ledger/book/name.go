package book

// MaxName is the most bytes of the name of an account or a ledger.
const MaxName = 200

// IsName tells the name of an account: segments of ASCII letters, digits, _, . and - that are joined
// by colons, beginning with a letter or digit. That of a ledger is one such segment.
func IsName(name string) bool {
	for i := range len(name) {
		switch c := name[i]; {
		case c >= 'a' && c <= 'z', c >= 'A' && c <= 'Z', c >= '0' && c <= '9':
		case i > 0 && (c == '_' || c == '.' || c == '-'):
		case i > 0 && c == ':' && name[i-1] != ':' && i < len(name)-1:
		default:
			return false
		}
	}
	return name != "" && len(name) <= MaxName
}
