package books

import (
	"errors"
	"iter"
	"slices"
	"strings"
)

// ErrBound ends a report that has read as many accounts as Bound allows.
var ErrBound = errors.New("the report covers more accounts than one request may read")

// Bound lets Rows read so many further accounts, listed or not. It keeps a page quick in any ledger.
func (b *Live) Bound(accounts int) { b.maxAccounts = b.accounts + accounts }

func (b *Live) spent() bool { return b.maxAccounts > 0 && b.accounts >= b.maxAccounts }

// Reached is the name of the last account that Rows has read. After ErrBound, the next page begins behind it.
func (b *Live) Reached() string { return b.reached }

// Only leaves out the ledgers that a reader may not see.
func (b *Live) Only(seen func(name string) bool) {
	b.ledgers = slices.DeleteFunc(b.ledgers, func(l liveLedger) bool { return !seen(l.Name) })
}

// Branch is the books with only the rows of the account that has a name, and of the accounts below it.
type Branch struct {
	Source
	Name string // empty for all
}

// Rows iterates over those of the branch.
func (b Branch) Rows(s Scope, first string) iter.Seq2[Row, error] {
	if b.Name == "" {
		return b.Source.Rows(s, first)
	}
	return func(yield func(Row, error) bool) {
		for row, err := range b.Source.Rows(s, max(first, b.Name)) {
			rest, within := strings.CutPrefix(row.Name, b.Name)
			switch {
			case err == nil && (!within || rest >= ";"): // A semicolon is the byte after a colon.
				return
			case (err != nil || rest == "" || rest[0] == ':') && !yield(row, err):
				return
			}
		}
	}
}

// Prefixed is the books with only the rows whose names begin with a text.
type Prefixed struct {
	Source
	Prefix string
}

// Rows iterates over those with the prefix.
func (p Prefixed) Rows(s Scope, first string) iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		for row, err := range p.Source.Rows(s, max(first, p.Prefix)) {
			isPast := err == nil && !strings.HasPrefix(row.Name, p.Prefix)
			if isPast || !yield(row, err) {
				return
			}
		}
	}
}
