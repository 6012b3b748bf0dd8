package governance

import (
	"fmt"
	"math/rand/v2"

	"coffer/fsm"
	"coffer/store"
)

// Stuffing asks for ballots of people who do not exist.
type Stuffing struct {
	Proposal store.ID `cbor:"1,keyasint"`
	Count    int64    `cbor:"2,keyasint"`
}

// Stuff puts random ballots in, so that a benchmark need not register voters.
var Stuff = fsm.Command[Stuffing, fsm.Nothing]{Name: "stuffing.stuff/1"}

// StuffingModule has Stuff.
func StuffingModule() fsm.Module {
	return fsm.Module{Name: "stuffing", Commands: []fsm.Handler{fsm.Handle(Stuff, stuff)}}
}

func stuff(ctx *fsm.Context, c Stuffing) (fsm.Nothing, error) {
	p, _ := proposals.Get(ctx, c.Proposal)
	poll := PollOf(ctx, &p)
	random := rand.New(rand.NewPCG(uint64(poll.Ballots), 0))
	for range c.Count {
		b := Ballot{Proposal: p.ID, Number: poll.Ballots + 1, ID: ctx.NewID("vote"), Voter: ctx.NewID("usr"), At: ctx.Now}
		for _, option := range random.Perm(len(p.Options)) {
			b.Ranking = append(b.Ranking, byte(option))
		}
		if p.Mode == Weighted {
			b.Shares = make([]int64, len(p.Options))
			b.Shares[b.Ranking[0]], b.Ranking = 1+random.Int64N(Whole), nil
		}
		poll.add(&b)
		putBallot(ctx, b)
	}
	polls.Put(ctx, poll)
	p.Electorate.Size += c.Count
	proposals.Put(ctx, p)
	s := StatsOf(ctx, p.Tenant)
	s.Votes += c.Count
	stats.Put(ctx, s)
	return fsm.Nothing{}, nil
}

// Names returns so many options.
func Names(count int) (names []string) {
	for i := range count {
		names = append(names, fmt.Sprintf("option %d", i+1))
	}
	return names
}
