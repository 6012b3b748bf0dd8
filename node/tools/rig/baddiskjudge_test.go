//go:build linux

package rig

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// bothAPIs is the job of clients that use the ledger API and the wallets at once. A lost or doubled write and a wrong
// balance that lasts are violations. A response that was wrong only for a moment is counted.
type bothAPIs struct {
	*postings
	wrong []string
	pause time.Duration // the longest time without an acknowledged write, in the last chapter
}

func (b *bothAPIs) next(random *rand.Rand) *Write {
	if random.IntN(2) == 0 {
		return b.postings.next(random)
	}
	return b.nextMove(random)
}

func (b *bothAPIs) judge(writes []*Write) error {
	var booked, moved []*Write
	var acknowledged []int64
	for _, w := range writes {
		if w.answer.good() {
			acknowledged = append(acknowledged, w.end)
		}
		if strings.HasPrefix(w.call.path, "/ledger/") {
			booked = append(booked, w)
		} else {
			moved = append(moved, w)
		}
	}
	slices.Sort(acknowledged)
	b.pause = 0
	for i := 1; i < len(acknowledged); i++ {
		b.pause = max(b.pause, time.Duration(acknowledged[i]-acknowledged[i-1]))
	}
	return cmp.Or(b.postings.judge(booked), b.judgeMoves(moved), b.judgeWallets())
}

// judgeMoves carries out the acknowledged moves in the order of the chain, and compares each response and each read.
func (b *bothAPIs) judgeMoves(writes []*Write) error {
	var effects []effect
	for _, w := range writes {
		if !w.answer.good() {
			if !w.abandoned && w.move.amount < riches {
				b.wrong = append(b.wrong, fmt.Sprintf("%s was refused: %s", w.call.body, w.answer.body))
			}
			continue
		}
		e, err := w.effect()
		if err != nil {
			return err
		}
		effects = append(effects, e)
	}
	slices.SortFunc(effects, func(x, y effect) int { return cmp.Compare(x.place, y.place) })
	// A state is too old for a read that begins after the next write was acknowledged.
	goodUntil := map[[places]int64]int64{}
	for _, e := range effects {
		goodUntil[b.balances] = e.by.end
		m := e.by.move
		if !m.apply(&b.balances) {
			return fmt.Errorf("%s has spent money that was not there", e.by.call.key)
		}
		if e.to != b.balances[m.to] || m.from >= 0 && e.from != b.balances[m.from] {
			b.wrong = append(b.wrong, fmt.Sprintf("%s, but the balances are %v", e.by.answer.body, b.balances))
		}
	}
	goodUntil[b.balances] = b.now()
	for _, o := range b.reads {
		if o.sent > goodUntil[o.balances] {
			b.wrong = append(b.wrong, fmt.Sprintf("%s has shown the balances %v", o.node, o.balances))
		}
	}
	return nil
}

func (b *bothAPIs) judgeWallets() error {
	random := randomOf(b.Seed)
	for _, n := range b.cluster.Nodes {
		Eventually(b.t, n.ID+" shows the wallets", func() bool { return b.read(b.t.Context(), random, n, b.client) })
		shown := b.reads[len(b.reads)-1].balances
		if shown != b.balances {
			return fmt.Errorf("the wallets at %s have %v, the acknowledged writes add up to %v", n.ID, shown, b.balances)
		}
	}
	return nil
}
