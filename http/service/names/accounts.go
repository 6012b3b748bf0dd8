package names

import (
	"bytes"
	"iter"
	"sort"
	"strings"
	"sync"

	"coffer/fsm/ledger"
	"coffer/store"
)

// maxAccountsRead is how many new accounts one call of Accounts.CatchUp reads. That takes about a second.
const maxAccountsRead = 500_000

// Accounts finds the named accounts of all ledgers by a part of their name. It keeps the names in memory, because an index
// in the state would slow the opening of every account. Named accounts are numbered without gaps, and are never renamed or
// deleted, so it only has to read the new ones. The zero value is ready for use, also by several goroutines.
type Accounts struct {
	mu   sync.Mutex
	text []byte // all names in lower case, each with a line break behind it
	ends []int  // in text, of the account with the number 1 and so on
}

// CatchUp reads the accounts that were opened since the last call, and reports whether it has read all of them.
func (x *Accounts) CatchUp(r store.Reader) (isCurrent bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for range maxAccountsRead {
		name := ledger.NameOf(r, ledger.NamedID(uint64(len(x.ends)+1)))
		if name == "" {
			return true
		}
		x.text = append(x.text, strings.ToLower(name)+"\n"...)
		x.ends = append(x.ends, len(x.text))
	}
	return false
}

// Containing iterates over the numbers of the accounts whose names contain all words of a text, in any case. It begins with
// the oldest account behind the number after. Pass a number to ledger.NamedID.
func (x *Accounts) Containing(text string, after uint64) iter.Seq[uint64] {
	x.mu.Lock()
	names, ends := x.text, x.ends // CatchUp only appends, so these stay valid.
	x.mu.Unlock()
	words := bytes.Fields([]byte(strings.ToLower(text)))
	startOf := func(at int) int {
		if at == 0 {
			return 0
		}
		return ends[at-1]
	}
	return func(yield func(uint64) bool) {
		for at := int(min(after, uint64(len(ends)))); len(words) > 0; at++ {
			offset := bytes.Index(names[startOf(at):], words[0])
			if offset < 0 {
				return
			}
			at = sort.SearchInts(ends, startOf(at)+offset+1)
			if containsAll(names[startOf(at):ends[at]], words[1:]) && !yield(uint64(at+1)) {
				return
			}
		}
	}
}

func containsAll(name []byte, words [][]byte) bool {
	for _, word := range words {
		if !bytes.Contains(name, word) {
			return false
		}
	}
	return true
}
