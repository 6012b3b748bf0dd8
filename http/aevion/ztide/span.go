package ztide

import (
	"cmp"
	"slices"
	"sync"

	"coffer/fsm/identity/reputation"
	"coffer/fsm/settings"
	"coffer/store"
)

// spans remembers what was earned since some days, until another day is over.
type spans struct {
	mu     sync.Mutex
	closed uint64
	ranked map[store.Time][]reputation.Score
}

// keptSpans bounds the memory that asking for many days takes.
const keptSpans = 8

// since ranks by what was earned since a day began, and tells how many rows that
// took. What is live is added up each time.
func (s *spans) since(v *store.View, tenant string, day, now store.Time) (ranked []reputation.Score, examined int) {
	if settings.PublicScores.Of(v) != settings.Daily {
		return rank(v, tenant, day, now, true)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if closed := reputation.Closed(v); closed != s.closed || len(s.ranked) == keptSpans {
		s.closed, s.ranked = closed, nil
	}
	ranked, known := s.ranked[day]
	if known {
		return ranked, 0
	}
	ranked, examined = rank(v, tenant, day, now, false)
	if s.ranked == nil {
		s.ranked = map[store.Time][]reputation.Score{}
	}
	s.ranked[day] = ranked
	return ranked, examined
}

func rank(v *store.View, tenant string, day, now store.Time, live bool) (ranked []reputation.Score, examined int) {
	places := map[store.ID]int{}
	add := func(user store.ID, weight, events int64, at store.Time) {
		place, known := places[user]
		if !known {
			place = len(ranked)
			places[user] = place
			ranked = append(ranked, reputation.Score{User: user})
		}
		s := &ranked[place]
		s.Score, s.Events, s.LastAt = s.Score+weight, s.Events+events, at
		examined++
	}
	for d := range reputation.Earned(v, tenant, day, now) {
		add(d.User, d.Weight, d.Events, d.LastAt)
	}
	if live {
		for e := range reputation.Open(v, tenant, day) {
			add(e.User, e.Weight, 1, e.At)
		}
	}
	slices.SortFunc(ranked, func(a, b reputation.Score) int {
		return cmp.Or(cmp.Compare(b.Score, a.Score), cmp.Compare(a.LastAt, b.LastAt), cmp.Compare(a.User, b.User))
	})
	return ranked, examined
}
