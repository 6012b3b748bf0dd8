//go:build linux

package rig

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/url"
	"slices"
	"strings"
	"testing"
)

// killUnderPostings kills the leader again and again while clients of the ledger API post
// transactions, place holds and capture them.
func killUnderPostings(t *testing.T, c *Cluster, l *Load, random *rand.Rand, count int) {
	p := newPostings(t, c, l)
	l.job = p
	killNodes(t, c, l, random, count, true)
	provesTooLittle := func() bool { return l.Counts.Doubts == 0 || len(p.captured) == 0 }
	for extra := 0; provesTooLittle() && extra < maxExtraRounds; extra++ {
		killNodes(t, c, l, random, 1, true)
	}
	l.Tally("transactions", len(p.transactions))
	l.Tally("holds", len(p.holds))
	l.Tally("captures", len(p.captured))
	if provesTooLittle() {
		t.Errorf("seed %d: %d doubts and %d captures: the test proves too little", l.Seed, l.Counts.Doubts, len(p.captured))
	}
}

// postings is the job of those clients, and what their ledger must hold.
type postings struct {
	*Load
	key      string
	captured map[*Write]bool // holds for which a capture was sent

	transactions, holds []string // the ids that were acknowledged
	accounts            [places]accountTotals
}

type accountTotals struct{ Balance, Held int64 }

// booking is a transaction or a hold, as far as it is judged.
type booking struct {
	ID, TransactionID string
}

const (
	transactionsPath = "/ledger/v1/transactions"
	holdsPath        = "/ledger/v1/holds"
	reserved         = 5_000 // by each hold; a capture takes less, so that a second one would show
)

// newPostings creates a ledger whose accounts have no limit: it has no reason to reject a write.
func newPostings(t *testing.T, c *Cluster, l *Load) *postings {
	leader := c.Leader()
	var created struct{ Key string }
	if err := json.Unmarshal([]byte(mustRun(t, "ledger", "create", "shop", "--json", "--data-dir", leader.Dir)), &created); err != nil {
		t.Fatal(err)
	}
	for i := range places {
		must[struct{}](t, l.client, leader, call{method: "POST", path: "/ledger/v1/accounts", token: created.Key,
			body: fmt.Appendf(nil, `{"name":"a%d","type":"liability","currency":"EUR","overdraft":"unlimited"}`, i)})
	}
	c.AwaitLevel()
	return &postings{Load: l, key: created.Key, captured: map[*Write]bool{}}
}

// next gives half of the transactions and holds no idempotency key: only their reference keeps them single.
func (p *postings) next(random *rand.Rand) *Write {
	name, from := fmt.Sprintf("k%d-%d", p.Seed, p.names.Add(1)), random.IntN(places)
	w := &Write{
		move: move{from: from, to: (from + 1 + random.IntN(places-1)) % places, amount: 1 + random.Int64N(2_000)},
		call: call{method: "POST", token: p.key, key: name}, sent: p.now(),
	}
	if hold, id := p.holdToCapture(random); hold != nil {
		w.move.from, w.move.to = hold.move.from, hold.move.to
		w.call.path, w.call.body = holdsPath+"/"+id+"/capture", fmt.Appendf(nil, `{"amount":%d,"final":%t}`, w.move.amount, w.move.isFinal())
		return w
	}
	if random.IntN(2) == 0 {
		w.call.key = ""
	}
	accounts := fmt.Sprintf(`"debit":"a%d","credit":"a%d"`, w.move.from, w.move.to)
	if random.IntN(3) == 0 {
		w.call.path, w.call.body = holdsPath, fmt.Appendf(nil, `{"reference":%q,%s,"amount":%d}`, name, accounts, reserved)
	} else {
		w.call.path, w.call.body = transactionsPath, fmt.Appendf(nil, `{"reference":%q,"postings":[{%s,"amount":%d}]}`, name, accounts, w.move.amount)
	}
	return w
}

// isFinal reports whether a capture frees the rest of its hold.
func (m move) isFinal() bool { return m.amount%2 == 0 }

// holdToCapture draws one of the last writes, and returns it if it has placed a hold that nobody has captured.
func (p *postings) holdToCapture(random *rand.Rand) (hold *Write, id string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	at := len(p.writes) - 1 - random.IntN(20)
	if at < 0 {
		return nil, ""
	}
	var placed booking
	if hold = p.writes[at]; hold.call.path != holdsPath || p.captured[hold] || !hold.answer.good() || json.Unmarshal(hold.answer.body, &placed) != nil {
		return nil, ""
	}
	p.captured[hold] = true
	return hold, placed.ID
}

// judge wants every node to list exactly the acknowledged transactions and holds, and its accounts to be their sums.
func (p *postings) judge(writes []*Write) error {
	for _, w := range writes {
		if err := p.count(w); err != nil {
			return err
		}
	}
	for _, n := range p.cluster.Others(nil) {
		if err := cmp.Or(p.lists(n, transactionsPath, p.transactions), p.lists(n, holdsPath, p.holds)); err != nil {
			return err
		}
		for i, want := range p.accounts {
			if got := must[accountTotals](p.t, p.client, n, p.get(fmt.Sprint("/ledger/v1/accounts/a", i))); got != want {
				return fmt.Errorf("account a%d at %s is %+v, the acknowledged writes add up to %+v", i, n.ID, got, want)
			}
		}
	}
	return nil
}

// count adds a write to what the ledger must hold.
func (p *postings) count(w *Write) error {
	if w.abandoned {
		return nil
	}
	var made booking
	if !w.answer.good() || json.Unmarshal(w.answer.body, &made) != nil {
		return fmt.Errorf("%s %s answered %d: %s", w.call.path, w.call.body, w.answer.status, w.answer.body)
	}
	from, to := &p.accounts[w.move.from], &p.accounts[w.move.to]
	switch capture := strings.HasSuffix(w.call.path, "/capture"); {
	case w.call.path == holdsPath:
		p.holds, from.Held = append(p.holds, made.ID), from.Held+reserved
		return nil
	case capture && w.move.isFinal():
		from.Held -= reserved
	case capture:
		from.Held -= w.move.amount
	}
	p.transactions = append(p.transactions, cmp.Or(made.TransactionID, made.ID))
	from.Balance, to.Balance = from.Balance-w.move.amount, to.Balance+w.move.amount
	return nil
}

// lists checks that the pages of a list have each of the ids once, and no other.
func (p *postings) lists(n *Node, path string, ids []string) error {
	var listed []string
	for query := "?limit=1000"; ; {
		page := must[struct {
			Items      []booking
			NextCursor string
		}](p.t, p.client, n, p.get(path+query))
		for _, item := range page.Items {
			listed = append(listed, item.ID)
		}
		if page.NextCursor == "" {
			break
		}
		query = "?limit=1000&cursor=" + url.QueryEscape(page.NextCursor)
	}
	slices.Sort(listed)
	if !slices.Equal(listed, slices.Sorted(slices.Values(ids))) {
		return fmt.Errorf("the %d items of %s at %s are not the %d that were acknowledged", len(listed), path, n.ID, len(ids))
	}
	return nil
}

func (p *postings) get(path string) call {
	return call{method: "GET", path: path, token: p.key, consistency: "linearizable"}
}
