package screening

// Size counts the entries, aliases and crypto addresses that a list has, or has lost.
type Size struct {
	Entries   int64 `cbor:"1,keyasint,omitempty"`
	Aliases   int64 `cbor:"2,keyasint,omitempty"`
	Addresses int64 `cbor:"3,keyasint,omitempty"`
}

// exceeds reports whether the loss is more than maxLost percent of a list's entries, aliases or crypto addresses.
func (lost Size) exceeds(of Size) bool {
	return 100*lost.Entries > maxLost*of.Entries || 100*lost.Aliases > maxLost*of.Aliases || 100*lost.Addresses > maxLost*of.Addresses
}

func (v *Version) size() Size { return Size{v.Entries, v.Aliases, v.Addresses} }

// Shrinks reports whether v loses more than maxLost percent of the previous version's entries, aliases or crypto addresses.
func (v *Version) Shrinks(before *Version) bool {
	return Size{v.Removed, v.LostAliases, v.LostAddresses}.exceeds(before.size())
}

// addLosses adds the losses of version v to l.Lost. They are measured against l.Agreed, which later imports do not raise,
// so that one operator cannot first pad a list with entries and then remove the real ones.
func (l *List) addLosses(before, v *Version) {
	if l.Agreed == (Size{}) {
		l.Agreed = before.size()
	}
	l.Lost.Entries += v.Removed + v.Weakened + v.Narrowed
	l.Lost.Aliases += v.LostAliases
	l.Lost.Addresses += v.LostAddresses
}
