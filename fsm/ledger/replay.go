package ledger

import (
	"cmp"
	"errors"
	"fmt"

	"coffer/fsm"
	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
	"coffer/store"
)

// Replay verifies a state in a single pass over its chain, which serves both package rules and all invariants that need
// the entries. The caller may call Step.Read on any goroutine, but must pass the steps to Add in chain order.
type Replay struct {
	View  *store.View
	Books *rules.Books
	// From is the index of the first entry to replay. It is above zero only if archived entries are skipped.
	From         uint64
	SkipsArchive bool

	followers []Follower
	problems  []error // the first error of each follower
	stopped   error   // the error in an entry that stopped the replay
	ended     error   // the error that package rules reported after the last entry
}

// Step is one entry of a replay, together with its stored row. The row holds the links to earlier entries.
type Step struct {
	rules.Entry
	Row ledgerchain.Row

	problem error
}

// Height is the entry's index plus one.
func (s *Step) Height() uint64 { return s.Index + 1 }

// Ledger returns the name of the entry's ledger. The entry must have legs, and must have been passed to Replay.Add.
func (s *Step) Ledger() string { return s.Legs[0].Account.Ledger }

// Follower compares stored tables with the entries of a replay. Once it has returned an error, it is not called again.
type Follower interface {
	// Add receives the next entry, after package rules has accepted it. It must not retain any part of the Step, because
	// the memory is reused.
	Add(*Step) error
	// Finish is called after the last entry. It may run concurrently with the Finish of other followers.
	Finish() error
}

// Rule is an invariant that can be checked only by replaying the entries of the chain.
type Rule struct {
	Name   string
	Follow func(*Replay) Follower
}

// Rules returns the rules of this package. The first one also reports the errors that package rules finds after the last
// entry.
func Rules() []Rule {
	return []Rule{
		{"balances are the sums of the postings in the chain", followAccounts},
		{"the lines of accounts are their entries", followLines},
		{"back-dated entries are indexed", followBackdated},
	}
}

// Invariants turns each rule into an invariant that replays the whole chain by itself, which is cheap enough for the
// short histories of tests. A verifier skips these invariants, and instead shares one Replay among all rules.
func Invariants(all []Rule, stated func(*store.View) rules.Stated) (invariants []fsm.Invariant) {
	for _, rule := range all {
		invariants = append(invariants, fsm.Invariant{Name: rule.Name, Check: func(v *store.View) error {
			p := NewReplay(v, ReplayOptions{Stated: stated(v), Rules: []Rule{rule}, Cores: 1})
			p.each(0, Size(v), p.Add)
			p.End()
			return cmp.Or(p.Stopped(), p.Finish(0))
		}})
	}
	return invariants
}

// ReplayOptions say what a replay checks.
type ReplayOptions struct {
	Stated       rules.Stated
	Rules        []Rule
	SkipsArchive bool
	Cores        int // how many cores to use; zero means all
}

// NewReplay begins a replay.
func NewReplay(v *store.View, o ReplayOptions) *Replay {
	p := &Replay{View: v, SkipsArchive: o.SkipsArchive, problems: make([]error, len(o.Rules))}
	if o.SkipsArchive {
		p.From = ledgerchain.Journal().First(v)
	}
	reread := func(from, to uint64, visit func(*rules.Entry)) {
		p.each(from, to, func(s *Step) { visit(&s.Entry) })
	}
	p.Books = rules.NewBooks(rules.Given{Stated: o.Stated, From: p.From, Reread: reread, Cores: o.Cores})
	for _, rule := range o.Rules {
		p.followers = append(p.followers, rule.Follow(p))
	}
	return p
}

func (p *Replay) each(from, to uint64, visit func(*Step)) {
	var s Step
	for index, row := range ledgerchain.Journal().Scan(p.View, from, to) {
		s.Read(p.View, index, row)
		visit(&s)
	}
}

// Read overwrites the step with a stored row of the chain, reusing the step's memory. For an erased entry it restores the
// legs from the record of the erasure.
func (s *Step) Read(v *store.View, index uint64, stored store.JournalRow) {
	var err error
	s.Row, err = ledgerchain.ParseRow(stored.Bytes)
	s.Entry.Read(index, s.Row)
	s.problem = cmp.Or(stored.Err, err)
	if s.problem != nil || !s.Row.Erased() {
		return
	}
	kept, isOnRecord := erasures.Get(v, store.Uint64(^index))
	if !isOnRecord {
		s.problem = errErasureNotOnRecord
		return
	}
	if len(kept.Legs) == 0 && s.Row.Links() > 1 {
		return // Version 1 erased this entry, and did not keep its legs.
	}
	var legs []rules.Leg
	for _, leg := range kept.Legs {
		a, _ := accounts.Get(v, leg.Account)
		legs = append(legs, rules.Leg{ID: []byte(leg.Account), Currency: []byte(a.Currency), Net: int64(leg.Net)})
	}
	s.Restore(legs)
}

var errErasureNotOnRecord = errors.New("the entry's content is erased, but there is no record of an erasure")

// Covers reports whether the replay includes the entry at the given height. It is false only for skipped archived
// entries.
func (p *Replay) Covers(height uint64) bool { return p.From == 0 || height > p.From }

// Add checks the next entry with package rules, and then passes it to the followers. A faulty entry stops the replay.
func (p *Replay) Add(s *Step) {
	if p.stopped != nil {
		return
	}
	if s.problem != nil {
		p.stopped = fmt.Errorf("entry %d: %w", s.Index, s.problem)
		return
	}
	listed := len(p.Books.Accounts)
	p.stopped = p.Books.Add(&s.Entry).Err()
	if p.stopped == nil && len(p.Books.Accounts) > listed {
		p.stopped = fmt.Errorf("entry %d opens the account %s, which does not exist", s.Index, p.Books.Accounts[listed].ID)
	}
	for i, f := range p.followers {
		if p.stopped == nil && p.problems[i] == nil {
			p.problems[i] = f.Add(s)
		}
	}
}

// End runs the final checks of package rules. Call it after the last entry has been added.
func (p *Replay) End() {
	if p.stopped == nil {
		p.ended = p.Books.Finish().Err()
	}
}

// Stopped returns the error that ended the replay early, or nil. If it is not nil, no rule has been checked completely.
func (p *Replay) Stopped() error { return p.stopped }

// Finish returns the error that a rule has found, or nil. The argument is the rule's index in ReplayOptions.Rules. Call
// Finish after End.
func (p *Replay) Finish(rule int) error {
	if p.stopped != nil || p.problems[rule] != nil {
		return p.problems[rule]
	}
	return p.followers[rule].Finish()
}
