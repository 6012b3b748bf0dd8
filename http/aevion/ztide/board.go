package ztide

import (
	"encoding/binary"
	"iter"
	"math"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/reputation"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/store"
)

func (a *Area) boardRoutes() []api.Route {
	const readers = "Scores rise with payments, so they are as private as payments are. A ztide-admin can always read them, as an exception to the following rule."
	return []api.Route{
		api.Get("/leaderboard", a.leaderboard, wire.Private(api.Spec{Summary: "Top scores", Description: readers, Codes: []string{api.CodeInvalidCursor}})),
		api.Get("/rank/{userId}", a.rank, wire.Private(api.Spec{Summary: "Public rank and score of a user", Description: readers})),
		api.Get("/stats", a.stats, wire.Private(api.Spec{Summary: "Distribution", Description: readers})),
		api.Get("/health", a.health, api.Spec{Summary: "Liveness and ranked-user count", Auth: api.PublicOrBearer, Read: fsm.Stale}),
	}
}

// read guards the scores of others: they rise with payments, and so tell who has paid on which day.
func read(c *api.Call, look func(*store.View) error) error {
	return c.Read(func(v *store.View) error {
		if !wire.SeesPayments(c, v) && !identity.Holds(v, c.Presented(v), identity.ZTideAdmin) {
			return wire.ErrPrivate
		}
		return look(v)
	})
}

type boardRequest struct {
	Cursor api.Cursor `query:"cursor"`
	Limit  int        `query:"limit" clamp:"50,10000" doc:"Users per page, at most 100; 10,000 with AEVION_COMPAT=legacy"`
	Rank   string     `query:"rank" validate:"max=64" doc:"Label of a rank, in any letter case"`
	Since  api.Bound  `query:"since" doc:"A day (UTC): ranks by what was earned since it began, at most 31 days back"`
}

type leaderView struct {
	Position    int64    `json:"position"`
	UserID      store.ID `json:"userId"`
	Score       int64    `json:"score"`
	EventCount  int64    `json:"eventCount"`
	Rank        string   `json:"rank"`
	LastEventAt api.Time `json:"lastEventAt" doc:"Midnight (UTC) of the day"`
}

type boardResponse struct {
	Leaderboard []leaderView `json:"leaderboard"`
	Entries     []leaderView `json:"entries" doc:"The same as leaderboard"`
	Total       int64        `json:"total"`
	Next        api.Cursor   `json:"nextCursor,omitzero"`
}

// boardCursor is a place on the board: how many stand before it, and on the
// board of all time the score there and how many of them have it too. It holds no
// time of an event, which would lead to its entry on the chain.
type boardCursor struct{ position, score, equal int64 }

func cursorOf(numbers ...int64) (cursor api.Cursor) {
	for _, number := range numbers {
		cursor = binary.BigEndian.AppendUint64(cursor, uint64(number))
	}
	return cursor
}

// parseBoardCursor reads a place on the board of all time, or of a span.
func parseBoardCursor(cursor api.Cursor, span bool) (boardCursor, error) {
	numbers := [3]int64{1: math.MaxInt64}
	length := len(numbers)
	if span {
		length = 1
	}
	if len(cursor) > 0 {
		if len(cursor) != 8*length || cursor[0]&0x80 != 0 {
			return boardCursor{}, store.ErrCursor
		}
		for i := range length {
			numbers[i] = int64(binary.BigEndian.Uint64(cursor[8*i:]))
		}
	}
	return boardCursor{numbers[0], numbers[1], numbers[2]}, nil
}

func (a *Area) leaderboard(c *api.Call, in boardRequest) (out boardResponse, err error) {
	first := in.Since.First(api.UTC)
	start, err := parseBoardCursor(in.Cursor, first != 0)
	if err != nil {
		return out, err
	}
	tenant := c.Actor().Tenant
	err = read(c, func(v *store.View) (err error) {
		in.Limit = min(in.Limit, pageLimitOf(v))
		ladder := wire.Ladder(v)
		if in.Rank, err = rankNamed(ladder, in.Rank); err != nil {
			return err
		}
		if first == 0 {
			d, counted := a.statistics.in(v, tenant)
			from, lowest := d.span(in.Rank)
			if len(in.Cursor) == 0 {
				start = from
			}
			var examined int
			out, examined = board(reputation.Leaders(v, tenant, min(start.score, from.score)), ladder, start, in.Limit, lowest)
			c.Examined(counted + examined)
			out.Total = d.total(in.Rank)
			return nil
		}
		wanted := func(score int64) bool { return in.Rank == "" || reputation.RankOf(ladder, score).ID == in.Rank }
		now := wire.Now(c).Store()
		since := max(first, now.Add(-reputation.KeptDays*store.Day)).Day()
		ranked, examined := a.spans.since(v, tenant, since, now)
		c.Examined(examined)
		out = boardOf(ranked, ladder, start, in.Limit, wanted)
		return nil
	})
	out.Entries = out.Leaderboard
	return out, err
}

// rankNamed is the id of a rank in the letter case of the ladder, "" for no name.
func rankNamed(ladder []reputation.Rank, name string) (string, error) {
	if name == "" {
		return "", nil
	}
	var names []string
	for _, rank := range ladder {
		if strings.EqualFold(rank.ID, name) {
			return rank.ID, nil
		}
		names = append(names, rank.ID)
	}
	return "", api.Violated(binding.NotOneOf("rank", names))
}

// board is a page of the scores from that of start down to the lowest. It tells how
// many it has looked at.
func board(leaders iter.Seq[reputation.Score], ladder []reputation.Rank, start boardCursor, limit int, lowest int64) (out boardResponse, examined int) {
	out.Leaderboard = []leaderView{}
	at := boardCursor{position: start.position, score: start.score}
	for s := range leaders {
		if examined++; s.Score < lowest {
			break
		}
		if s.Score != at.score {
			at.score, at.equal = s.Score, 0
		}
		if s.Score == start.score && at.equal < start.equal { // on a page before
			at.equal++
			continue
		}
		if len(out.Leaderboard) == limit {
			out.Next = cursorOf(at.position, at.score, at.equal)
			break
		}
		out.Leaderboard = append(out.Leaderboard, leaderOf(ladder, at.position+1, s))
		at.position++
		at.equal++
	}
	return out, examined
}

func leaderOf(ladder []reputation.Rank, position int64, s reputation.Score) leaderView {
	return leaderView{position, s.User, s.Score, s.Events, reputation.RankOf(ladder, s.Score).ID, api.Time(s.LastAt.Day())}
}

// boardOf is a page of the scores of a span.
func boardOf(ranked []reputation.Score, ladder []reputation.Rank, start boardCursor, limit int, wanted func(int64) bool) boardResponse {
	out := boardResponse{Leaderboard: []leaderView{}}
	for i := range ranked {
		if !wanted(ranked[i].Score) {
			continue
		}
		out.Total++
		switch at := int64(i); {
		case at < start.position:
		case len(out.Leaderboard) < limit:
			out.Leaderboard = append(out.Leaderboard, leaderOf(ladder, at+1, ranked[i]))
		case out.Next == nil:
			out.Next = cursorOf(at)
		}
	}
	return out
}

type rankRequest struct {
	UserID string `path:"userId" validate:"max=200"`
}

type rankResponse struct {
	UserID      string   `json:"userId"`
	Score       int64    `json:"score"`
	EventCount  int64    `json:"eventCount"`
	Rank        rankView `json:"rank"`
	RankLabel   string   `json:"rankLabel"`
	LastEventAt api.Time `json:"lastEventAt" nullable:"true" doc:"Midnight (UTC) of the day"`
}

func (a *Area) rank(c *api.Call, in rankRequest) (out rankResponse, err error) {
	err = read(c, func(v *store.View) error {
		s := reputation.Of(v, c.Actor().Tenant, store.ID(in.UserID)).Public()
		rank := reputation.RankOf(wire.Ladder(v), s.Score)
		out = rankResponse{in.UserID, s.Score, s.Events, rankOf(rank), label(rank.ID), api.Time(s.LastAt.Day())}
		return nil
	})
	return out, err
}

type healthResponse struct {
	wire.ModuleHealth
	RankedUsers *int64 `json:"rankedUsers,omitzero" nullable:"false" doc:"In production only for staff who see money, unless COFFER_PUBLIC_CHAIN is on"`
}

func (a *Area) health(c *api.Call, _ api.Empty) (out healthResponse, err error) {
	out.ModuleHealth, err = wire.Alive(c, "ztide", func(v *store.View) error {
		if wire.SeesCounts(c, v) {
			out.RankedUsers = new(reputation.TotalsOf(v, c.Actor().Tenant).Users)
		}
		return nil
	})
	return out, err
}
