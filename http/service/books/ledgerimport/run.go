package ledgerimport

import (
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
	Kind          Kind       `json:"kind,omitempty"`
	File          string     `json:"sha256,omitempty"`
	DryRun        bool       `json:"dryRun"`
	Rows          int        `json:"rows"`
	Accounts      Count      `json:"accounts"`
	Transactions  Count      `json:"transactions"`
	Holds         Count      `json:"holds,omitzero"`
	Statuses      Count      `json:"statuses,omitzero"` // accounts that are closed, or frozen by staff
	Past          Count      `json:"past,omitzero"`     // used references, and the last day of statement lines
	Closings      Count      `json:"closings,omitzero"`
	ClosedThrough string     `json:"closedThrough,omitempty"`
	Ignored       []string   `json:"ignoredColumns,omitempty"`
	Empty         int        `json:"emptyTransactions,omitempty"`
	Renamed       []Renaming `json:"renamedAccounts,omitempty"`
	Unknown       []string   `json:"unknownCommodities,omitempty"`
	Problems      []Problem  `json:"problems,omitempty"`
	Unlisted      int        `json:"unlistedProblems,omitempty"`
	Warnings      []string   `json:"warnings,omitempty"` // only if something is new
}

// Added is how many items are new.
func (s *Summary) Added() int {
	return s.Accounts.New + s.Transactions.New + s.Holds.New + s.Statuses.New + s.Past.New + s.Closings.New
}

// count adds a step that the node has taken, and returns the number of its items. Accounts that a step only brings do not count.
func (s *Summary) count(step *Step, out *Outcome) (items int) {
	count, added := &s.Accounts, out.Opened
	switch items = len(step.Accounts); {
	case len(step.Transactions) > 0:
		count, added, items = &s.Transactions, out.Booked, len(step.Transactions)
	case len(step.Holds) > 0:
		count, added, items = &s.Holds, out.Placed, len(step.Holds)
	case len(step.Statuses) > 0:
		count, added, items = &s.Statuses, out.Restricted, len(step.Statuses)
	case len(step.Past) > 0:
		count, added, items = &s.Past, out.Inherited, len(step.Past)
	case step.CloseThrough != 0:
		count, added, items = &s.Closings, out.Closings, 1
		s.ClosedThrough = step.CloseThrough.String()
	}
	count.New += added
	count.Known += items - added
	return items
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
	case !dryRun && sum.Added() > 0:
		sum, err = Summary{}, n.Begin(Beginning{p.File, p.Options.String(), len(p.Accounts), len(p.Transactions), len(p.Holds)})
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
	if sum.Added() > 0 {
		sum.Warnings = p.Warnings
	}
	return sum, err
}

// pass sends all steps. A dry run opens no account, so each of its steps brings those that it needs.
func (p *Plan) pass(n Node, dryRun bool, progress func(done, all uint64)) (sum Summary, err error) {
	fit, done := map[string]*Account{}, 0
	all := len(p.Accounts) + len(p.Holds) + len(p.Transactions) + len(p.Statuses) + len(p.Past) + min(int(p.ClosedThrough), 1)
	for whole := range p.steps() {
		step, opensAccounts := whole, len(whole.Accounts) > 0
		if dryRun && !opensAccounts {
			step.bring(fit)
		}
		out, err := n.Take(step, dryRun)
		if err != nil {
			return sum, err
		}
		if dryRun && opensAccounts {
			for i := range step.Accounts {
				fit[step.Accounts[i].Name] = &step.Accounts[i]
			}
			p.warnOfShared(step.Accounts, out.Shared)
		}
		for _, f := range out.Faults {
			if f.Item < len(step.Accounts) {
				delete(fit, step.Accounts[f.Item].Name)
			}
			p.list(p.problemOf(&step, f))
		}
		if len(out.Faults) > 0 && !dryRun {
			break
		}
		done += sum.count(&whole, &out)
		progress(uint64(done), uint64(all))
	}
	return sum, nil
}

func (p *Plan) problemOf(step *Step, f Fault) Problem {
	problem := Problem{Line: p.closedLine, Reason: f.Reason, rule: f.Rule}
	switch item := f.Item - len(step.Accounts); {
	case item < 0:
		problem.Line = step.Accounts[f.Item].line
	case len(step.Transactions) > 0:
		problem.Line = step.Transactions[item].line
		problem.Reason = p.advise(f.Reason)
	case len(step.Holds) > 0:
		problem.Line = step.Holds[item].line
	case len(step.Statuses) > 0:
		problem.Line = step.Statuses[item].line
	case len(step.Past) > 0:
		problem.Line = step.Past[item].line
	}
	return problem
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

// steps iterates over the parts of the plan. The past and the holds come before the transactions, so that an interrupted import
// leaves no money available that is held or could be paid again. What would refuse the transactions comes after them.
func (p *Plan) steps() iter.Seq[Step] {
	var all []Step
	for some := range parts(p.Accounts, (*Account).size) {
		all = append(all, Step{File: p.File, Accounts: some})
	}
	for some := range parts(p.Past, (*Past).size) {
		all = append(all, Step{File: p.File, Past: some})
	}
	for some := range parts(p.Holds, (*Hold).size) {
		all = append(all, Step{File: p.File, Holds: some})
	}
	for some := range parts(p.Transactions, (*Transaction).size) {
		all = append(all, Step{File: p.File, Transactions: some})
	}
	for some := range slices.Chunk(p.Statuses, stepItems) {
		all = append(all, Step{File: p.File, Statuses: some})
	}
	if p.ClosedThrough != 0 {
		all = append(all, Step{File: p.File, CloseThrough: p.ClosedThrough})
	}
	return slices.Values(all)
}

// parts cuts a list into what one step can take.
func parts[T any](left []T, sizeOf func(*T) int) iter.Seq[[]T] {
	return func(yield func([]T) bool) {
		for len(left) > 0 {
			count := 0
			for size := 0; count < min(len(left), stepItems) && size < stepBytes; count++ {
				size += sizeOf(&left[count])
			}
			if !yield(left[:count:count]) {
				return
			}
			left = left[count:]
		}
	}
}

// members is about what the names of an object's fields add to a step, in bytes.
const members = 64

func sizeOfMetadata(pairs map[string]string) (size int) {
	for name, value := range pairs {
		size += len(name) + len(value) + members
	}
	return size
}

func (a *Account) size() int { return len(a.Description) + sizeOfMetadata(a.Metadata) }

func (h *Hold) size() int { return len(h.Reference) + len(h.Description) + sizeOfMetadata(h.Metadata) }

// size is about what a transaction adds to a step, in bytes.
func (t *Transaction) size() int {
	size := len(t.Reference) + len(t.ID) + len(t.Description) + sizeOfMetadata(t.Metadata)
	if t.Reverses != nil {
		size += len(t.Reverses.Reference) + len(t.Reverses.ID) + members
		size += (&Transaction{Postings: t.Reverses.Postings}).size()
	}
	for _, p := range t.Postings {
		size += len(p.Debit) + len(p.Credit) + members
	}
	return size
}

// bring adds the accounts of the step's items, without their texts. It leaves out an item with an account
// that is not fit, whose problem is reported already.
func (s *Step) bring(fit map[string]*Account) {
	isUnfit := func(p Posting) bool { return fit[p.Debit] == nil || fit[p.Credit] == nil }
	s.Transactions = slices.DeleteFunc(slices.Clone(s.Transactions), func(t Transaction) bool { return slices.ContainsFunc(t.Postings, isUnfit) })
	s.Holds = slices.DeleteFunc(slices.Clone(s.Holds), func(h Hold) bool { return isUnfit(h.Posting) })
	s.Statuses = slices.DeleteFunc(slices.Clone(s.Statuses), func(status Status) bool { return fit[status.Account] == nil })
	var names []string
	for _, t := range s.Transactions {
		for _, p := range t.Postings {
			names = append(names, p.Debit, p.Credit)
		}
	}
	for _, h := range s.Holds {
		names = append(names, h.Debit, h.Credit)
	}
	for _, status := range s.Statuses {
		names = append(names, status.Account)
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		a := *fit[name]
		a.Description, a.Metadata = "", nil
		s.Accounts = append(s.Accounts, a)
	}
}
