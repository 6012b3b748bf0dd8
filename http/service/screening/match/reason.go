package match

// reason is a set of the ways in which a name is like a listed one, or unlike it.
type reason uint32

const (
	exact reason = 1 << iota
	identifier
	alias
	weakAlias
	order
	spelling
	consonants
	typo
	initial
	missingWord
	extraWord
	joined
	cut
	address
	inText
	sameBirth
	otherBirth
	otherType
	joint
)

// reasonNames are in the order of the constants. Programs rely on them.
var reasonNames = [...]string{
	"exact", "identifier", "alias", "weak_alias", "order", "spelling", "consonants", "typo", "initial", "missing_word", "extra_word",
	"joined", "cut", "address", "in_text", "same_birth", "other_birth", "other_type", "joint",
}

func (r reason) names() (names []string) {
	for i, name := range reasonNames {
		if r&(1<<i) != 0 {
			names = append(names, name)
		}
	}
	return names
}
