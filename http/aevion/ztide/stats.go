package ztide

import (
	"encoding/json/jsontext"
	"math"
	"math/big"
	"slices"
	"sync"

	"coffer/fsm/identity/reputation"
	"coffer/fsm/settings"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

// distribution is how all scores are spread.
type distribution struct {
	totals  reputation.Totals
	ranks   []reputation.Rank
	perRank map[string]int64
	top     *int64
	median  int64
}

// total is how many users stand on a rank, or all.
func (d *distribution) total(rank string) int64 {
	if rank == "" {
		return d.totals.Users
	}
	return d.perRank[rank]
}

// span is where a rank begins on the board, and its lowest score; without one it is
// the whole board.
func (d *distribution) span(rank string) (from boardCursor, lowest int64) {
	from.score, lowest = math.MaxInt64, math.MinInt64
	for i := len(d.ranks) - 1; i > 0 && rank != ""; i-- { // the lowest rank has no end
		r := d.ranks[i]
		if r.ID == rank {
			return from, r.Min
		}
		from.position, from.score = from.position+d.perRank[r.ID], r.Min-1
	}
	return from, lowest
}

// statistics remembers the distribution while neither public scores nor ranks
// change: it reads every score.
type statistics struct {
	mu     sync.Mutex
	basis  basis
	latest *distribution
}

// basis is what the distribution depends on.
type basis struct {
	revision uint64            // of the settings
	closed   uint64            // of daily scores
	totals   reputation.Totals // of live ones
}

func basisOf(v *store.View, tenant string) basis {
	if settings.PublicScores.Of(v) == settings.Daily {
		return basis{revision: settings.Revision(v), closed: reputation.Closed(v)}
	}
	return basis{revision: settings.Revision(v), totals: reputation.TotalsOf(v, tenant)}
}

// in returns the distribution, and how many scores it took to know it.
func (s *statistics) in(v *store.View, tenant string) (d *distribution, examined int) {
	now := basisOf(v, tenant)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.latest == nil || s.basis != now {
		s.latest, s.basis = distribute(v, reputation.TotalsOf(v, tenant)), now
		examined = int(s.latest.totals.Users)
	}
	return s.latest, examined
}

func distribute(v *store.View, totals reputation.Totals) *distribution {
	d := &distribution{totals: totals, ranks: wire.Ladder(v), perRank: map[string]int64{}}
	for _, rank := range d.ranks {
		d.perRank[rank.ID] = 0
	}
	scores := slices.Collect(reputation.AllScores(v, totals.Tenant)) // highest first
	d.totals.Users, d.totals.Weight = int64(len(scores)), 0
	for _, score := range scores {
		d.perRank[reputation.RankOf(d.ranks, score).ID]++
		d.totals.Weight += score
	}
	if len(scores) > 0 {
		d.top, d.median = &scores[0], (scores[(len(scores)-1)/2]+scores[len(scores)/2])/2
	}
	return d
}

type stepView struct {
	ID    string `json:"id"`
	Label string `json:"label"`
	Min   int64  `json:"min"`
}

type statsResponse struct {
	Service     string           `json:"service"`
	ActiveUsers int64            `json:"active_users"`
	TotalEvents int64            `json:"total_events"`
	TotalWeight int64            `json:"total_weight"`
	TopScore    *int64           `json:"top_score"`
	Ranks       []stepView       `json:"ranks"`
	PerRank     map[string]int64 `json:"perRank"`
	MeanScore   jsontext.Value   `json:"mean_score" validate:"numeric" doc:"Number with two decimals"`
	MedianScore int64            `json:"median_score"`
	Events24h   int64            `json:"events_24h"`
}

func (a *Area) stats(c *api.Call, _ api.Empty) (out statsResponse, err error) {
	tenant := c.Actor().Tenant
	err = read(c, func(v *store.View) error {
		d, examined := a.statistics.in(v, tenant)
		c.Examined(examined)
		out = statsResponse{
			Service: "ztide", ActiveUsers: d.totals.Users, TotalEvents: d.totals.Events, TotalWeight: d.totals.Weight,
			TopScore: d.top, PerRank: d.perRank, MeanScore: mean(d.totals), MedianScore: d.median,
		}
		for _, rank := range d.ranks {
			out.Ranks = append(out.Ranks, stepView{rank.ID, label(rank.ID), rank.Min})
		}
		out.Events24h = reputation.CountSince(v, tenant, wire.Now(c).Store().Add(-store.Day))
		return nil
	})
	return out, err
}

// mean is the average score with two decimals.
func mean(t reputation.Totals) jsontext.Value {
	if t.Users == 0 {
		return jsontext.Value("0.00")
	}
	text := new(big.Rat).SetFrac64(t.Weight, t.Users).FloatString(2)
	return jsontext.Value(text)
}
