package screening

// Size counts what a list has, or has lost.
type Size struct {
	Entries   int64 `cbor:"1,keyasint,omitempty"`
	Aliases   int64 `cbor:"2,keyasint,omitempty"`
	Addresses int64 `cbor:"3,keyasint,omitempty"`
}

// exceeds reports whether a loss is more than a list of a size usually has.
func (lost Size) exceeds(of Size) bool {
	return 100*lost.Entries > maxLost*of.Entries || 100*lost.Aliases > maxLost*of.Aliases || 100*lost.Addresses > maxLost*of.Addresses
}

func (v *Version) size() Size { return Size{v.Entries, v.Aliases, v.Addresses} }

// Shrinks reports whether a version loses more of the one before than a list usually does.
func (v *Version) Shrinks(before *Version) bool {
	return Size{v.Removed, v.LostAliases, v.LostAddresses}.exceeds(before.size())
}

// addLosses counts what a version takes from the list. Entries that one operator has added do not raise
// what may be lost, so that a list cannot be padded first and emptied then.
func (l *List) addLosses(before, v *Version) {
	if l.Agreed == (Size{}) {
		l.Agreed = before.size()
	}
	l.Lost.Entries += v.Removed + v.Weakened + v.Narrowed
	l.Lost.Aliases += v.LostAliases
	l.Lost.Addresses += v.LostAddresses
}
