package repair

import (
	"strings"
	"testing"

	"coffer/cluster"
)

// opinionOf reads a digest of one letter, or a dash for none. A star marks a copy, and a plus another program.
func opinionOf(word string) cluster.Opinion {
	o := cluster.Opinion{Digest: []byte(strings.Trim(word, "-*+")), Copied: strings.Contains(word, "*")}
	if strings.Contains(word, "+") {
		o.Program = "another"
	}
	return o
}

func TestOnlyAMajorityOfAllVotersDecides(t *testing.T) {
	for _, c := range []struct {
		name, own, others string
		hasNoVote, isOpen bool
		want              verdict
	}{
		{name: "all agree", own: "a", others: "a* a+", want: unanimous},
		{name: "one is silent", own: "a", others: "a -", want: upheld},
		{name: "silence is no agreement", own: "a", others: "- -", want: unknown},
		{name: "nobody upholds a sole voter", own: "a", want: unknown},
		{name: "another one is odd", own: "a", others: "b a", want: upheld},
		{name: "this one is odd", own: "a", others: "b b", want: outvoted},
		{name: "one against one", own: "a", others: "b -", want: disputed},
		{name: "all differ", own: "a", others: "b c", want: disputed},
		{name: "two of five are no majority", own: "a", others: "b b - -", want: disputed},
		{name: "a copy convicts nobody", own: "a", others: "b b*", want: disputed},
		{name: "a copy does not uphold its donor", own: "a", others: "b a*", want: disputed},
		{name: "a copy can be outvoted", own: "a*", others: "b b", want: outvoted},
		{name: "two programs freeze the minority", own: "a", others: "b+ b+", want: disputed},
		{name: "two programs freeze the majority", own: "a", others: "a b+", want: disputed},
		{name: "two end a dispute without the third", own: "a", others: "a -", isOpen: true, want: upheld},
		{name: "a copy does not end a dispute", own: "a", others: "a* -", isOpen: true, want: disputed},
		{name: "an older release that gives no digest keeps a dispute open", own: "a", others: "a -+", isOpen: true, want: disputed},
		{name: "all end a dispute", own: "a*", others: "a a+", isOpen: true, want: unanimous},
		{name: "a node without a vote does not count itself", own: "a", others: "a b -", hasNoVote: true, want: disputed},
	} {
		var others []cluster.Opinion
		for word := range strings.FieldsSeq(c.others) {
			others = append(others, opinionOf(word))
		}
		got := decide(opinionOf(c.own), !c.hasNoVote, c.isOpen, others)
		if got != c.want {
			t.Errorf("%s: the verdict is %d, want %d", c.name, got, c.want)
		}
	}
}
