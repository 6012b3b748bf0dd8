package evm

import (
	"maps"
	"slices"
	"sync"
	"time"
)

// source is the RPC node at one URL, as all customers with that URL share it. A public node counts their calls together,
// so the calls must not grow with the number of customers who have nothing to do.
type source struct {
	throttle throttle

	mu     sync.Mutex
	latest *round
	tokens map[*worker]string // of the workers that use the source
	turns  []*worker          // the first one has its wallets read next
}

// join returns the round for a worker's next pass. That is the latest round, unless the worker has been in it already or it
// began before the given time. In each round, one worker has its turn to read its wallets although it is idle.
func (s *source) join(w *worker, token string, previous *round, since time.Time) (r *round, hasTurn bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, isKnown := s.tokens[w]; !isKnown {
		s.turns = append(s.turns, w)
	}
	s.tokens[w] = token
	if s.latest == nil || s.latest == previous || s.latest.began.Before(since) {
		s.latest = newRound(s.distinctTokens())
	}
	if s.turns[0] != w || s.latest.isTurnTaken {
		return s.latest, false
	}
	s.latest.isTurnTaken = true
	s.turns = append(s.turns[1:], w)
	return s.latest, true
}

func (s *source) distinctTokens() []string {
	tokens := slices.Compact(slices.Sorted(maps.Values(s.tokens)))
	return slices.DeleteFunc(tokens, func(token string) bool { return token == "" })
}

// leave forgets a worker that has stopped.
func (s *source) leave(w *worker) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.tokens, w)
	s.turns = slices.DeleteFunc(s.turns, func(other *worker) bool { return other == w })
	if len(s.turns) == 0 {
		s.latest = nil // Its answers may be large.
	}
}

// sources are those of one leadership, by URL.
type sources struct {
	mu    sync.Mutex
	byURL map[string]*source
}

func (all *sources) at(url string) *source {
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.byURL == nil {
		all.byURL = map[string]*source{}
	}
	if all.byURL[url] == nil {
		all.byURL[url] = &source{tokens: map[*worker]string{}}
	}
	return all.byURL[url]
}
