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

// Replay reads the chain of a state once, for the rules and for all invariants that need the entries.
// Its caller reads each Step, on any core, and adds them in their order.
type Replay struct {
	View  *store.View
	Books *rules.Books
	// From is the index of its first entry. It is above zero only if archived entries are left out.
	From         uint64
	SkipsArchive bool

	followers []Follower
	problems  []error // the first of each follower
	stopped   error   // the fault of an entry, behind which nothing was replayed
	ended     error   // what the rules have found at the end
}

// Step is an entry with its row, which has the links.
type Step struct {
	rules.Entry
	Row ledgerchain.Row

	problem error
}

// Height is the entry's index plus one.
func (s *Step) Height() uint64 { return s.Index + 1 }

// Ledger names the ledger of an entry that has legs and was added.
func (s *Step) Ledger() string { return s.Legs[0].Account.Ledger }

// Follower compares tables with the entries of a replay. It gets no more calls after an error.
type Follower interface {
	// Add takes the next entry, which the rules have accepted. It must keep no part of it.
	Add(*Step) error
	// Finish may run beside that of other followers.
	Finish() error
}

// Rule is an invariant that needs the entries.
type Rule struct {
	Name   string
	Follow func(*Replay) Follower
}

// Rules lists those of this package. The first also reports what package rules finds.
func Rules() []Rule {
	return []Rule{
		{"balances are the sums of the postings in the chain", followAccounts},
		{"the lines of accounts are their entries", followLines},
	}
}

// Invariants gives each rule a replay of its own, which suits the short histories of tests.
// A verifier leaves these invariants out, and shares one replay among all rules.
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
	Cores        int // all when zero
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

// Read replaces the step by a row of the chain, and reuses its memory. An erased entry gets the legs that were kept of it.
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
		return // Version 1 has erased it, and has kept nothing.
	}
	var legs []rules.Leg
	for _, leg := range kept.Legs {
		a, _ := accounts.Get(v, leg.Account)
		legs = append(legs, rules.Leg{ID: []byte(leg.Account), Currency: []byte(a.Currency), Net: int64(leg.Net)})
	}
	s.Restore(legs)
}

var errErasureNotOnRecord = errors.New("its opening is erased, and its erasure is not on record")

// Covers reports whether a height is not that of an archived entry which the replay leaves out.
func (p *Replay) Covers(height uint64) bool { return p.From == 0 || height > p.From }

// Add takes the next entry.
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

// End follows the last entry.
func (p *Replay) End() {
	if p.stopped == nil {
		p.ended = p.Books.Finish().Err()
	}
}

// Stopped returns the fault that has ended the replay early. No rule has a result then.
func (p *Replay) Stopped() error { return p.stopped }

// Finish returns what one of the rules has found, by its place in ReplayOptions.Rules. It comes after End.
func (p *Replay) Finish(rule int) error {
	if p.stopped != nil || p.problems[rule] != nil {
		return p.problems[rule]
	}
	return p.followers[rule].Finish()
}
