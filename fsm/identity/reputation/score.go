package reputation

import (
	"iter"

	"coffer/fsm/settings"
	"coffer/store"
)

// Score is a user's standing in a tenant. The user need not exist.
type Score struct {
	User   store.ID   `cbor:"1,keyasint"`
	Score  int64      `cbor:"2,keyasint"`
	Events int64      `cbor:"3,keyasint"`
	LastAt store.Time `cbor:"4,keyasint,omitempty"`
	Last   uint64     `cbor:"5,keyasint,omitempty"` // number + 1 of the latest event
	// StreakAt is when the daily login point was claimed last.
	StreakAt store.Time `cbor:"6,keyasint,omitempty"`
	Tenant   string     `cbor:"7,keyasint"`
	// Shown is what everybody may see instead, nil while that is the score itself.
	Shown *Standing `cbor:"8,keyasint,omitempty"`
}

// Standing is a score as it was at some time.
type Standing struct {
	Score  int64      `cbor:"1,keyasint"`
	Events int64      `cbor:"2,keyasint"`
	LastAt store.Time `cbor:"3,keyasint"`
	Last   uint64     `cbor:"4,keyasint"` // number + 1 of the latest event in it
}

// Public returns the score as everybody may see it.
func (s Score) Public() Score {
	if s.Shown != nil {
		s.Score, s.Events, s.LastAt, s.Last, s.Shown = s.Shown.Score, s.Shown.Events, s.Shown.LastAt, s.Shown.Last, nil
	}
	return s
}

// tenantUser names a score: ids of users that need not exist are unique in
// their tenant only.
type tenantUser = store.Pair[store.Text, store.ID]

// standing orders the public scores of a tenant: highest first, then the earlier
// last event, then the user.
type standing = store.Pair[descending, store.Time]

// descending orders numbers from the highest to the lowest.
type descending = store.Newest

// Totals are sums over all users of a tenant.
type Totals struct {
	Users  int64  `cbor:"1,keyasint"`
	Events int64  `cbor:"2,keyasint"`
	Weight int64  `cbor:"3,keyasint"`
	Tenant string `cbor:"4,keyasint"`
}

var (
	scores      = store.NewTable("reputation.scores", func(s *Score) tenantUser { return store.PairOf(store.Text(s.Tenant), s.User) }).Scattered(store.ByKey)
	leaderboard = store.AddIndex(scores, "standing", func(s *Score) (store.Pair[store.Text, standing], bool) {
		public := s.Public()
		return store.PairOf(store.Text(s.Tenant), store.PairOf(descending(public.Score), public.LastAt)), public.Events > 0
	})
	totals = store.NewTable("reputation.totals", func(t *Totals) store.Text { return store.Text(t.Tenant) })
)

// Of returns the score of a tenant's user; an unknown one has zero.
func Of(r store.Reader, tenant string, user store.ID) Score {
	s, ok := scores.Get(r, store.PairOf(store.Text(tenant), user))
	if !ok {
		return Score{Tenant: tenant, User: user}
	}
	return s
}

// TotalsOf returns the sums over all users of a tenant.
func TotalsOf(r store.Reader, tenant string) Totals {
	t, _ := totals.Get(r, store.Text(tenant))
	t.Tenant = tenant
	return t
}

// Leaders visits the public scores of a tenant from a highest one on, best first.
func Leaders(r store.Reader, tenant string, highest int64) iter.Seq[Score] {
	return func(yield func(Score) bool) {
		for _, s := range leaderboard.Scan(r, store.Text(tenant), store.CursorBefore(descending(highest))) {
			if !yield(s.Public()) {
				return
			}
		}
	}
}

// AllScores visits the plain public scores of a tenant, best first, without reading
// the rows.
func AllScores(r store.Reader, tenant string) iter.Seq[int64] {
	return func(yield func(int64) bool) {
		for key := range leaderboard.Keys(r, store.Text(tenant), nil) {
			if !yield(int64(key.Second.First)) {
				return
			}
		}
	}
}

// Rank is a step of the ladder.
type Rank struct {
	ID   string `cbor:"1,keyasint"`
	Min  int64  `cbor:"2,keyasint"`
	Next int64  `cbor:"3,keyasint,omitempty"` // score of the next step, 0 on the last one
}

// Ladder returns the ranks in force, lowest first.
func Ladder(r store.Reader) []Rank {
	steps := settings.RankLadder.Of(r)
	ladder := make([]Rank, len(steps))
	for i := range steps {
		ladder[i] = rankAt(steps, i)
	}
	return ladder
}

func rankAt(steps []settings.Pair, i int) Rank {
	rank := Rank{ID: steps[i].Name, Min: steps[i].Number}
	if i+1 < len(steps) {
		rank.Next = steps[i+1].Number
	}
	return rank
}

// rankIn is RankOf without making the ladder.
func rankIn(steps []settings.Pair, score int64) Rank {
	at := 0
	for at+1 < len(steps) && score >= steps[at+1].Number {
		at++
	}
	return rankAt(steps, at)
}

// RankOf returns the step a score stands on. Scores below the first bound stand
// on the lowest step.
func RankOf(ladder []Rank, score int64) Rank {
	rank := ladder[0]
	for _, step := range ladder[1:] {
		if score < step.Min {
			break
		}
		rank = step
	}
	return rank
}
