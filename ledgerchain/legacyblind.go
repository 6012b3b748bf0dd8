package ledgerchain

import "strings"

// Blinded reports whether a payload of release 8e3049b hides an identifier in a text. That
// release hashed identifiers in lower case and under the key of the chain, the same way in
// every entry. So the hash itself is never returned.
func (s *Salt) Blinded(text, identifier string) bool {
	message := strings.ToLower(strings.TrimSpace(identifier))
	if strings.HasPrefix(message, entryMagic+"\x00") {
		message = "\n" + message // else it could be the body of an entry
	}
	return text != "" && text == s.keys.chain.sum([]byte(message)).String()
}
