package ledgerchain

import "errors"

// Seal is what an entry of kind seal commits to: all balances but those of zero.
type Seal struct {
	Size     uint64 // they are those after so many entries; the seal itself comes later
	Balances uint64 // how many
	Root     Hash   // see BalancesRoot
}

// ParseSeal reads the members size, balances and root in the meta of a seal's payload.
func ParseSeal(payload []byte) (Seal, error) {
	meta, _ := Member(payload, "meta")
	member := func(name string) []byte {
		value, _ := Member(meta, name)
		return value
	}
	size, hasSize := ParseInt(member("size"))
	count, hasCount := ParseInt(member("balances"))
	text, _ := ParseString(member("root"))
	root, hasRoot := parseBase64Hash(text)
	if !hasSize || !hasCount || !hasRoot || size < 0 || count < 0 {
		return Seal{}, errors.New("parse seal: want size, balances and root")
	}
	return Seal{Size: uint64(size), Balances: uint64(count), Root: root}, nil
}
