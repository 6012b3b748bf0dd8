package rules

import (
	"bytes"
	"testing"

	"coffer/ledgerchain"
)

// FuzzPostings holds the fast reader against the one that checks: what a client writes into meta is no posting.
func FuzzPostings(f *testing.F) {
	const postings = `"postings":[["a\\",1],["b\"],",-1]]`
	whole := `{"a":"\\","b":"\",\"postings\":[","currency":"KZT","meta":{"currency":"USD","postings":[["x",5]]},` + postings + `}`
	for end := len(whole); end > 0; end -= 5 {
		f.Add([]byte(whole[:end]))
	}
	f.Add([]byte(`{"kind":"postings","private":{` + postings + `}}`))
	f.Fuzz(func(t *testing.T, payload []byte) {
		new(Entry).Read(0, rowOf("transfer", string(payload)))
		if ledgerchain.CheckCanonical(payload) != nil {
			return
		}
		for _, name := range []string{"currency", "postings", "private"} {
			if want, _ := ledgerchain.Member(payload, name); !bytes.Equal(member(payload, name), want) {
				t.Errorf("%s is %s, want %s", name, member(payload, name), want)
			}
		}
	})
}
