package books

import (
	"errors"

	"coffer/fsm/ledger"
)

// TrialPage is one page of a trial balance, for a reader who must get it in a bounded time.
type TrialPage struct {
	Depth       int
	Branch      string // the name to which it has drilled down
	First, Next string // the names with which this page and the next begin

	Rows     []Row
	Unrolled bool // there are too many accounts for the depth, so it lists them one by one
	Cut      bool // it has read as many accounts as it may, and is not full
}

// Read fills the page with about so many rows. Where a roll-up needs more than maxAccounts, it lists them instead.
func (p *TrialPage) Read(source *Live, s Scope, rows, maxAccounts int) error {
	err := p.ReadAtDepth(source, s, rows, maxAccounts)
	if err == nil && p.Unrolled {
		err = p.ReadAtDepth(source, s, rows, maxAccounts)
	}
	return err
}

// ReadAtDepth is Read without its second pass. Where a roll-up needs more than maxAccounts, it leaves an Unrolled page
// without rows, which another call fills.
func (p *TrialPage) ReadAtDepth(source *Live, s Scope, rows, maxAccounts int) error {
	source.Bound(maxAccounts)
	for row, err := range TrialBalance(Branch{Source: source, Name: p.Branch}, s, p.Depth, p.First) {
		switch bound := errors.Is(err, ErrBound); {
		case bound && p.Depth > 0:
			p.Rows = nil
			p.Depth = 0
			p.Unrolled = true
			return nil
		case bound:
			p.Cut = true
			p.Next = ledger.NameAfter(source.Reached())
			return nil
		case err != nil:
			return err
		case len(p.Rows) >= rows && row.Name != p.Rows[len(p.Rows)-1].Name: // The rows of one name stay together.
			p.Next = row.Name
			return nil
		}
		p.Rows = append(p.Rows, row)
	}
	return nil
}
