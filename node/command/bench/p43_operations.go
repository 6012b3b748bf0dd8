//go:build measure

package bench

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"
)

// fullOperations is P43: what two builds are compared by on the full ledger of P36, from one filling. Those are
// its size, the rates of P36, the time of the applying goroutine, backups, bare postings, the latency of P15, and a
// start after kill -9. The figures are meant for --against. Under `serve`, only the sandbox gives money to cards and
// wallets.
var fullOperations = benchmark{
	id: "P43", verb: "archive", empty: true, served: true, measure: measureOperations,
	environment: slices.Concat(issuerEnvironment, []string{"COFFER_SANDBOX=1", "QPAYNET_STUB_DEPOSIT=1", "COFFER_PPROF=true", inDevelopment}),
}

const inDevelopment = "COFFER_MODE=development"

func measureOperations(ctx context.Context, b *bank) (figures []figure, err error) {
	forCards, err := credentialForCards(ctx, b)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx) // This ends the watch on the node's memory.
	defer cancel()
	wallets := b.Wallets
	l, err := b.openFullLedger(ctx, b.fullSize())
	if err != nil {
		return nil, err
	}
	b.Wallets = wallets
	cardLatency := func(ctx context.Context) ([]figure, error) { return l.cardLatency(ctx, forCards) }
	// The steps with a fixed duration come last, because a faster build books more in them. Each start also begins a scrub.
	for _, step := range []func(context.Context) ([]figure, error){
		l.storedBytes, l.postingRates, l.readRates, l.idleBackup, l.rateBesideBackups, l.bareRate, l.applyingTime, cardLatency, l.readyAfterKills,
	} {
		more, err := step(ctx)
		if err != nil {
			return nil, err
		}
		figures = append(figures, more...)
	}
	return figures, nil
}

func (l *fullLedger) postingRates(ctx context.Context) ([]figure, error) {
	for range rounds {
		if err := l.takeTurn(ctx, l.size); err != nil {
			return nil, err
		}
	}
	highest := figure{what: "anonymous memory, highest", value: float64(l.memory.Load()) / (1 << 20), unit: "MiB"}
	return append(slices.Concat(l.batches.rate("a bank's postings in batches"), l.singles.rate("a bank's single postings")), highest), nil
}

func (l *fullLedger) bareRate(ctx context.Context) ([]figure, error) {
	var bare work
	p := l.single(func() transaction { return between(l.customers) })
	err := l.send(ctx, &bare, p, l.size.postings/10)
	return bare.rate("bare single postings"), err
}

// rate gives the processor time and the written bytes figures of their own, since --against prints no notes.
func (w *work) rate(what string) []figure {
	return []figure{
		w.figure(what),
		{what: "  processor time of the program for each", value: w.processorMicros(), unit: "us"},
		{what: "  bytes written for each", value: w.writtenEach(), unit: "B"},
	}
}

// cardLatency adds the wallets and cards of P15 to the node, and measures them beside transfers.
func (l *fullLedger) cardLatency(ctx context.Context, forCards credential) ([]figure, error) {
	if err := l.open(ctx, l.Wallets); err != nil {
		return nil, err
	}
	app, err := newIssuer(ctx, l.bank, forCards)
	if err != nil {
		return nil, err
	}
	figures, err := app.besideTransfers(ctx)
	if err != nil {
		return nil, err
	}
	return figures, app.checkHolds(ctx)
}

// credentialForCards uses the node's first start, in development, where a new credential needs no approval of staff. It then
// restarts the node in production.
func credentialForCards(ctx context.Context, b *bank) (credential, error) {
	created, err := newCredential(ctx, b)
	if err != nil {
		return credential{}, err
	}
	n := b.nodes[0]
	if err := n.stop(); err != nil {
		return credential{}, err
	}
	b.environment = slices.DeleteFunc(slices.Clone(b.environment), func(variable string) bool { return variable == inDevelopment })
	if err := b.start(n); err != nil {
		return credential{}, err
	}
	return created, n.ready(ctx)
}

func (l *fullLedger) readyAfterKills(ctx context.Context) ([]figure, error) {
	var times []time.Duration
	for range l.Kills {
		height, err := l.killUnderBatches(ctx)
		if err != nil {
			return nil, err
		}
		took, err := l.timeUntilReady(ctx, height)
		if err != nil {
			return nil, err
		}
		times = append(times, took)
	}
	slices.Sort(times)
	return []figure{
		{what: "ready after kill -9 under batches, median", value: percentile(times, 50).Seconds(), unit: "s", note: fmt.Sprint(l.Kills, " kills")},
		{what: "  slowest", value: percentile(times, 100).Seconds(), unit: "s"},
	}, nil
}

// killUnderBatches kills the node at a random moment, and so anywhere between two flushes. It returns
// the height of a chain with all postings that were acknowledged.
func (l *fullLedger) killUnderBatches(ctx context.Context) (height int64, err error) {
	n := l.nodes[0]
	height, err = n.height(ctx)
	if err != nil {
		return 0, err
	}
	end := unrest(ctx, l.batchesOn(""))
	err = n.reaches(ctx, height+bankBatchRows)
	pause(ctx, l.Duration/10+rand.N(l.Duration/5+1))
	n.kill()
	return height + end(), err
}

// timeUntilReady starts the node, and waits until it says that it is ready, has a chain of
// that height and has booked a new posting.
func (l *fullLedger) timeUntilReady(ctx context.Context, height int64) (time.Duration, error) {
	n := l.nodes[0]
	began := time.Now()
	if err := l.start(n); err != nil {
		return 0, err
	}
	if err := n.ready(ctx); err != nil {
		return 0, err
	}
	if err := n.reaches(ctx, height); err != nil {
		return 0, err
	}
	lone := l.singlesOn("")
	lone.clients = 1
	err := new(work).exchange(ctx, n.address, lone, 1)
	return time.Since(began), err
}
