//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
)

// workload is one kind of load under which --bursts compares two builds.
type workload struct {
	id      string
	nodes   int
	prepare func(context.Context, *bank) (phase, error)
}

// forwarded is the load whose clients are at all nodes. Those of the others are at the leader.
const forwarded = "forwarded"

var workloads = []workload{
	{"postings", 1, singlePostings},
	{"transfers", 1, func(ctx context.Context, b *bank) (phase, error) { return b.singles(), b.open(ctx, b.Wallets) }},
	{"batches", 1, batchedPostings},
	{"bank-batches", 1, batchedBankPostings},
	{"full-postings", 1, postingsOnFullLedger},
	{"full-batches", 1, batchesOnFullLedger},
	{"full-balances", 1, balancesOnFullLedger},
	{"full-statements", 1, statementsOnFullLedger},
	{holdsAndCaptures, 1, placedHolds},
	{"charges", 1, func(ctx context.Context, b *bank) (phase, error) {
		err := b.open(ctx, b.Wallets)
		if err != nil {
			return phase{}, err
		}
		return cardCharges(ctx, b)
	}},
	{"cluster", 3, singlePostings},
	{forwarded, 3, singlePostings},
	{"lone", 1, func(ctx context.Context, b *bank) (phase, error) {
		p, err := singlePostings(ctx, b)
		p.clients = 1
		return p, err
	}},
}

func singlePostings(ctx context.Context, b *bank) (phase, error) {
	l, customers, err := b.fundedBooks(ctx, "")
	if err != nil {
		return phase{}, err
	}
	return l.single(func() transaction { return between(customers) }), nil
}

func batchedPostings(ctx context.Context, b *bank) (phase, error) {
	l, customers, err := b.fundedBooks(ctx, "")
	batches := func() stream { return l.batches(smallBatch, func() transaction { return between(customers) }) }
	return phase{clients: b.Clients, stream: batches, weight: smallBatch}, err
}

// batchedBankPostings are the batches of P36, on as many accounts as there are wallets.
func batchedBankPostings(ctx context.Context, b *bank) (p phase, err error) {
	l := new(fullLedger)
	l.books, l.customers, err = b.fundedBooks(ctx, daysAgo(1))
	return phase{clients: 4, stream: func() stream { return l.bankBatches("") }, weight: bankBatchRows}, err
}

func postingsOnFullLedger(ctx context.Context, b *bank) (phase, error) {
	l, err := b.openFullLedger(ctx, b.fullSize())
	return phase{clients: b.Clients, stream: func() stream { return l.bankPostings("") }, weight: 1}, err
}

func batchesOnFullLedger(ctx context.Context, b *bank) (phase, error) {
	l, err := b.openFullLedger(ctx, b.fullSize())
	return phase{clients: 4, stream: func() stream { return l.bankBatches("") }, weight: bankBatchRows}, err
}

func balancesOnFullLedger(ctx context.Context, b *bank) (phase, error) {
	l, err := b.openFullLedger(ctx, b.fullSize())
	if err != nil {
		return phase{}, err
	}
	return l.readsOf("", `"balance":`), nil
}

func statementsOnFullLedger(ctx context.Context, b *bank) (phase, error) {
	l, err := b.openFullLedger(ctx, b.fullSize())
	if err != nil {
		return phase{}, err
	}
	return l.statementReads(), nil
}

// burstsInBlock is how many bursts of each build give one sample. That spans several flushes and collections of garbage.
const burstsInBlock = 10

// compareInBursts keeps both builds running, and loads them in turns that are shorter than the swings of a shared
// machine. It shows differences of a few percent, which compare cannot.
func (o options) compareInBursts(ctx context.Context, w io.Writer) error {
	if o.Against == "" {
		return errors.New("--bursts needs --against")
	}
	for _, id := range o.Only {
		if !slices.ContainsFunc(workloads, func(l workload) bool { return l.id == id }) {
			return fmt.Errorf("--bursts has no load %q: see --help", id)
		}
	}
	report := fmt.Sprintf("A = %s\nB = %s\n", o.Program, o.Against)
	for _, l := range workloads {
		if len(o.Only) > 0 && !slices.Contains(o.Only, l.id) {
			continue
		}
		var blocks [][2]sample
		for pair := range o.Pairs {
			more, err := o.runPair(ctx, l, pair%2)
			if err != nil {
				return fmt.Errorf("%s: %w", l.id, err)
			}
			blocks = append(blocks, more...)
		}
		if _, err := io.WriteString(w, report+ratiosOf(l.id, blocks)); err != nil {
			return err
		}
		report = ""
	}
	return nil
}

// runPair starts both builds anew, since a process keeps whatever luck it has had with its memory and its files.
func (o options) runPair(ctx context.Context, l workload, first int) (blocks [][2]sample, err error) {
	ctx, cancel := context.WithCancel(ctx) // This closes the connections.
	defer cancel()
	var sides [2]*contestant
	for _, side := range [...]int{first, 1 - first} {
		dir, err := os.MkdirTemp(o.Dir, "coffer-bench-")
		if err != nil {
			return nil, err
		}
		defer func() { _ = os.RemoveAll(dir) }() // What is left is only a temporary directory.
		b := &bank{options: o, cluster: cluster{program: [...]string{o.Program, o.Against}[side], dir: dir}}
		defer b.kill()
		sides[side], err = newContestant(ctx, b, l)
		if err != nil {
			return nil, err
		}
	}
	if err := errors.Join(sides[0].connect(ctx, l), sides[1].connect(ctx, l)); err != nil {
		return nil, err
	}
	for range 1 + max(o.Bursts/burstsInBlock, 1) {
		block, err := runBlock(ctx, sides, first)
		if err != nil {
			return nil, err
		}
		blocks = append(blocks, block)
	}
	return blocks[1:], nil // The first has warmed them up.
}

// runBlock loads the builds as A B B A and so on, which cancels a steady drift.
func runBlock(ctx context.Context, sides [2]*contestant, first int) (block [2]sample, err error) {
	for turn := range 2 * burstsInBlock {
		side := (first + (turn+1)/2) % 2
		if err := sides[side].burst(&block[side]); err != nil {
			return block, err
		}
	}
	return block, errors.Join(sides[0].account(ctx, &block[0]), sides[1].account(ctx, &block[1]))
}
