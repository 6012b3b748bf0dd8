package ledgerchain

import "strings"

// Blinded reports whether text, taken from a payload that release 8e3049b wrote, is the blinded form of identifier. That
// release hashed identifiers in lower case under the chain's key, so an identifier has the same hash in every entry. For
// that reason Blinded only compares the hash and never returns it.
func (s *Salt) Blinded(text, identifier string) bool {
	message := strings.ToLower(strings.TrimSpace(identifier))
	if strings.HasPrefix(message, entryMagic+"\x00") {
		message = "\n" + message // Otherwise the message could be the body of an entry, which is hashed under the same key.
	}
	return text != "" && text == s.keys.chain.sum([]byte(message)).String()
}
