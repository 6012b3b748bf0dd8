// Package screener is the part of screening that a node does outside the state machine: it imports lists,
// decrypts and matches names, and shows cases. Package fsm/screening keeps what it finds.
package screener

import (
	"context"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/fsm/screening"
	"coffer/http/api/personal"
	"coffer/http/service/collector"
	"coffer/http/service/screening/list"
	"coffer/http/service/screening/match"
	"coffer/store"
)

// Screener screens on one node. It is safe for concurrent use, and takes no memory until it first matches a name.
type Screener struct {
	Reader   fsm.Reader
	Personal *personal.Keys

	mu     sync.Mutex
	loaded *lists
}

// lists are those of one set, ready for matching. They never change.
type lists struct {
	set      uint64
	versions map[string]screening.Version // by list
	entries  map[string][]list.Entry      // by the hash of a version's files
	// indexes has one for each effect. A word weighs less the more names of its index have it, so a long list for review
	// would otherwise let names pass that a list stops.
	indexes []*match.Index
	listed  listings
}

// current returns the lists of the set that counts, and the basis of a check with them. It
// answers screening.ErrNoList while screening is off.
func (s *Screener) current(ctx context.Context, level fsm.Level) (*lists, screening.Basis, error) {
	var basis screening.Basis
	var versions []screening.Version
	err := s.Reader.Read(ctx, level, func(v *store.View) error {
		basis = screening.BasisOf(v, match.Version)
		for _, version := range screening.Lists(v) {
			version.Fresh = nil
			versions = append(versions, version)
		}
		return nil
	})
	if err != nil {
		return nil, basis, err
	}
	if basis.Set == 0 {
		return nil, basis, screening.ErrNoList
	}
	l, err := s.load(ctx, basis.Set, versions)
	return l, basis, err
}

// load reads only the lists that have changed since the set before.
func (s *Screener) load(ctx context.Context, set uint64, versions []screening.Version) (*lists, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var known map[string][]list.Entry
	if s.loaded != nil {
		if s.loaded.set == set {
			return s.loaded, nil
		}
		known = s.loaded.entries
	}
	defer collector.LowerGCPercent()()
	l := &lists{set: set, versions: map[string]screening.Version{}, entries: map[string][]list.Entry{}}
	sources := map[screening.Effect][]match.Source{}
	for _, version := range versions {
		entries := known[version.SHA256]
		if entries == nil {
			read, err := s.stored(ctx, &version)
			if err != nil {
				return nil, err
			}
			entries = read.Entries
		}
		l.versions[version.List] = version
		l.entries[version.SHA256] = entries
		sources[version.Effect] = append(sources[version.Effect], match.Source{Name: version.List, Entries: entries})
	}
	err := s.Reader.Read(ctx, fsm.Stale, func(v *store.View) error {
		l.listed = listingsOf(v, set)
		return nil
	})
	if err != nil {
		return nil, err
	}
	for _, effect := range [...]screening.Effect{screening.Stop, screening.OnlyReview} {
		if len(sources[effect]) > 0 {
			l.indexes = append(l.indexes, match.New(sources[effect]...))
		}
	}
	s.loaded = l
	return l, nil
}

// stepTimeout is how long one command of an import waits for a leader and its answer.
const stepTimeout = 10 * time.Second

// step is the caller of one command among several.
type step struct {
	context.Context
	origin fsm.Origin
}

// Origin implements fsm.Caller.
func (s step) Origin() fsm.Origin { return s.origin }

// Settled implements fsm.Caller.
func (step) Settled(fsm.Outcome) {}

func submitStep[In, Out any](ctx context.Context, p fsm.Proposer, by fsm.Origin, command fsm.Command[In, Out], in In) (Out, error) {
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()
	origin := fsm.Origin{Actor: by.Actor, Reason: by.Reason, RequestID: fsm.NewRequestID()}
	return command.Submit(step{ctx, origin}, p, in)
}
