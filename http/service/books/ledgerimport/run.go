package ledgerimport

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/ledger/book"
)

// Node is the ledger into which a plan is imported.
type Node interface {
	Begin(Beginning) error
	Take(s Step, dryRun bool) (Outcome, error)
}

// Summary says what a run has done, or what a dry run would do.
type Summary struct {
	Kind         Kind       `json:"kind,omitempty"`
	File         string     `json:"sha256,omitempty"`
	DryRun       bool       `json:"dryRun"`
	Rows         int        `json:"rows"`
	Accounts     Count      `json:"accounts"`
	Transactions Count      `json:"transactions"`
	Ignored      []string   `json:"ignoredColumns,omitempty"`
	Empty        int        `json:"emptyTransactions,omitempty"`
	Renamed      []Renaming `json:"renamedAccounts,omitempty"`
	Unknown      []string   `json:"unknownCommodities,omitempty"`
	Problems     []Problem  `json:"problems,omitempty"`
	Unlisted     int        `json:"unlistedProblems,omitempty"`
	Warnings     []string   `json:"warnings,omitempty"` // only if something is new
}

// Count tells what a run has added from what the ledger had.
type Count struct {
	New   int `json:"new"`
	Known int `json:"known"`
}

// Run checks the whole plan against the ledger, and then books it unless there is a problem. After an
// error, or a problem that has come up since the check, the summary counts the steps that were booked.
func (p *Plan) Run(n Node, dryRun bool, progress func(phase string, done, all uint64)) (sum Summary, err error) {
	if len(p.Problems) == 0 {
		sum, err = p.pass(n, true, func(done, all uint64) { progress("checking", done, all) })
	}
	switch {
	case err != nil || len(p.Problems) > 0:
		sum = Summary{}
	case !dryRun && sum.Accounts.New+sum.Transactions.New > 0:
		sum, err = Summary{}, n.Begin(Beginning{p.File, p.Options.String(), len(p.Accounts), len(p.Transactions)})
		if err == nil {
			sum, err = p.pass(n, false, func(done, all uint64) { progress("booking", done, all) })
		}
	}
	p.sortProblems()
	sum.Kind, sum.File, sum.DryRun, sum.Rows, sum.Ignored, sum.Problems = p.Kind, p.File, dryRun, p.Rows, p.Ignored, p.Problems
	sum.Unlisted = p.Unlisted
	sum.Empty = p.Empty
	sum.Renamed = p.Renamed
	sum.Unknown = p.Unknown
	if sum.Accounts.New+sum.Transactions.New > 0 {
		sum.Warnings = p.Warnings
	}
	return sum, err
}

// pass sends all steps. A dry run opens no account, so each of its steps brings those that it needs.
func (p *Plan) pass(n Node, dryRun bool, progress func(done, all uint64)) (sum Summary, err error) {
	fit, done := map[string]*Account{}, 0
	for step := range p.steps() {
		count, items := &sum.Accounts, len(step.Accounts)+len(step.Transactions)
		if len(step.Transactions) > 0 {
			if count = &sum.Transactions; dryRun {
				step.bring(fit)
			}
		}
		out, err := n.Take(step, dryRun)
		if err != nil {
			return sum, err
		}
		for i := 0; dryRun && count == &sum.Accounts && i < len(step.Accounts); i++ {
			fit[step.Accounts[i].Name] = &step.Accounts[i]
		}
		if dryRun && count == &sum.Accounts {
			p.warnOfShared(step.Accounts, out.Shared)
		}
		for _, f := range out.Faults {
			if f.Item < len(step.Accounts) {
				delete(fit, step.Accounts[f.Item].Name)
				p.list(Problem{Line: step.Accounts[f.Item].line, Reason: f.Reason, rule: f.Rule})
			} else {
				p.list(Problem{Line: step.Transactions[f.Item-len(step.Accounts)].line, Reason: p.advise(f.Reason), rule: f.Rule})
			}
		}
		if len(out.Faults) > 0 && !dryRun {
			break
		}
		added := out.Booked
		if count == &sum.Accounts {
			added = out.Opened
		}
		count.New, count.Known, done = count.New+added, count.Known+items-added, done+items
		progress(uint64(done), uint64(len(p.Accounts)+len(p.Transactions)))
	}
	return sum, nil
}

// maxSharedWarnings keeps the warnings of a large chart of accounts readable. The further accounts of a step share one warning.
const maxSharedWarnings = 20

func (p *Plan) warnOfShared(accounts []Account, shared []int) {
	for _, item := range shared[:min(len(shared), maxSharedWarnings)] {
		a := &accounts[item]
		p.Warnings = append(p.Warnings, fmt.Sprintf("the journal's account %q is imported into the ledger's account %s, which has other transactions: if these are different accounts, rename one with hledger's --alias", a.Original, a.Name))
	}
	var others []string
	for _, item := range shared[min(len(shared), maxSharedWarnings):] {
		others = append(others, strconv.Quote(accounts[item].Original))
	}
	if len(others) > 0 {
		p.Warnings = append(p.Warnings, "these accounts of the journal are also imported into accounts that have other transactions: "+strings.Join(others, ", "))
	}
}

// advise adds what helps if a reference is taken, as when a second file of hledger has the numbers of the first.
func (p *Plan) advise(reason string) string {
	if !strings.Contains(reason, book.ErrReference.Code) {
		return reason
	}
	if p.numbered {
		return reason + ": if this is another journal than the one before, add --id-prefix NAME"
	}
	return reason + ": a booked transaction never changes, so import a correction as a transaction with a new number and reference"
}

// steps iterates over those of the accounts, and then those of the transactions.
func (p *Plan) steps() iter.Seq[Step] {
	return func(yield func(Step) bool) {
		for some := range slices.Chunk(p.Accounts, stepItems) {
			if !yield(Step{File: p.File, Accounts: some}) {
				return
			}
		}
		for left := p.Transactions; len(left) > 0; {
			count := 0
			for size := 0; count < min(len(left), stepItems) && size < stepBytes; count++ {
				size += left[count].size()
			}
			if !yield(Step{File: p.File, Transactions: left[:count]}) {
				return
			}
			left = left[count:]
		}
	}
}

// size is about what a transaction adds to a step, in bytes.
func (t *Transaction) size() int {
	const members = 64
	size := len(t.Reference) + len(t.ID) + len(t.Description)
	if t.Reverses != nil {
		size += len(t.Reverses.Reference) + len(t.Reverses.ID) + members
		size += (&Transaction{Postings: t.Reverses.Postings}).size()
	}
	for name, value := range t.Metadata {
		size += len(name) + len(value) + members
	}
	for _, p := range t.Postings {
		size += len(p.Debit) + len(p.Credit) + members
	}
	return size
}

// bring adds the accounts of the step's transactions. It leaves out a transaction with an account
// that is not fit, whose problem is reported already.
func (s *Step) bring(fit map[string]*Account) {
	s.Transactions = slices.DeleteFunc(slices.Clone(s.Transactions), func(t Transaction) bool {
		return slices.ContainsFunc(t.Postings, func(p Posting) bool { return fit[p.Debit] == nil || fit[p.Credit] == nil })
	})
	for _, t := range s.Transactions {
		for _, p := range t.Postings {
			s.Accounts = append(s.Accounts, *fit[p.Debit], *fit[p.Credit])
		}
	}
	slices.SortFunc(s.Accounts, func(a, b Account) int { return cmp.Compare(a.Name, b.Name) })
	s.Accounts = slices.Compact(s.Accounts)
}
