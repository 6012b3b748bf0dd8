package ledgerchain

import (
	"encoding/binary"
	"encoding/hex"
)

// Blind hides an identifier in the public answer about the entry at index: 64 hexadecimal digits, "" for an empty one.
// The same identifier looks different in every entry, so nobody without the salt can link two.
func (s *Salt) Blind(index uint64, identifier string) string {
	if identifier == "" {
		return ""
	}
	sum := s.keys.blind.sum(append(binary.BigEndian.AppendUint64(nil, index), identifier...))
	return hex.EncodeToString(sum[:])
}

// Name hides an identifier that a client made up before it reaches the log; "" stays empty.
// Equal identifiers have equal names, so that their writer finds them again.
func (s *Salt) Name(identifier string) string {
	if identifier == "" {
		return ""
	}
	sum := s.keys.name.sum([]byte(identifier))
	return hex.EncodeToString(sum[:])
}

// Pseudonym stands for an operator's login in entries. Nobody without the salt can try out logins against it.
func (s *Salt) Pseudonym(login string) string {
	const digits = 16
	return "opr_" + s.Blind(MaxSize, "operator\n"+login)[:digits] // No entry has this index.
}
