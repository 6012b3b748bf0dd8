package bench

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// fullAgainstEmpty is P36, the main benchmark: a bank's postings under `coffer serve` with TLS and default
// flags, on 200,000 accounts with 500,000 postings of four days, and on 2,000 accounts without any. Targets,
// full against empty: 1.5 and 2 times the processor time for single postings and for batches, and 1.8 and 2.2
// times the bytes written. It also reads balances and statements of the full ledger, for --against.
var fullAgainstEmpty = benchmark{id: "P36", verb: "ledger", empty: true, served: true, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	size := b.fullSize()
	none := ledgerSize{accounts: max(2, size.accounts/100), measuredDays: 1}
	empty, full, err := b.compareLedgers(ctx, none, size, rounds, func(l *fullLedger, _ int) error {
		return l.takeTurn(ctx, size)
	})
	if err != nil {
		return nil, err
	}
	reads, err := full.readRates(ctx)
	if err != nil {
		return nil, err
	}
	return slices.Concat(
		costsAgainst("single postings", &full.singles, &empty.singles, 1.5, 1.8),
		costsAgainst("batches", &full.batches, &empty.batches, 2, 2.2),
		full.steadiness(),
		reads,
	), nil
}}

// takeTurn sends one round of single postings and one of batches, in proportion to the size of the full ledger.
func (l *fullLedger) takeTurn(ctx context.Context, size ledgerSize) error {
	if err := l.sendSingles(ctx, size.postings/10/rounds, ""); err != nil {
		return err
	}
	return l.sendBatches(ctx, &l.batches, size.postings/5/rounds, "")
}

func (l *fullLedger) readRates(ctx context.Context) ([]figure, error) {
	balances, err := l.load(ctx, l.readsOf("", `"balance":`))
	if err != nil {
		return nil, err
	}
	statements, err := l.load(ctx, l.statementReads())
	if err != nil {
		return nil, err
	}
	return slices.Concat(
		balances.rate("reads of a balance, full ledger", 0),
		statements.rate("reads of a statement, full ledger", 0),
	), nil
}

func (b *bank) fullSize() ledgerSize {
	return ledgerSize{accounts: max(2, int(b.Transfers/50)), postings: int(b.Transfers / 20), days: 4, measuredDays: 1}
}

// tenTimesAsFull is P37: the same load on a million accounts with ten million postings of ten days, against a
// tenth of both. Targets: 0.7 of the rates, and those of steadiness.
var tenTimesAsFull = benchmark{id: "P37", verb: "ledger", empty: true, served: true, measure: func(ctx context.Context, b *bank) ([]figure, error) {
	// An account's first posting of a day costs most. So both ledgers get their batches as whole days like
	// those of their filling: the larger one day, and the smaller a day in each turn. Single postings follow.
	const turns = 2 * rounds
	size := ledgerSize{accounts: max(2, int(b.Transfers/10)), postings: int(b.Transfers), days: 10, measuredDays: 2}
	tenth := ledgerSize{accounts: max(2, size.accounts/10), postings: size.postings / 10, days: size.days, measuredDays: turns}
	small, large, err := b.compareLedgers(ctx, tenth, size, turns, func(l *fullLedger, turn int) error {
		date := l.size.dateOf(turn, turns)
		if turn < rounds {
			return l.sendBatches(ctx, &l.batches, l.size.postingsPerDay()*l.size.measuredDays/turns, date)
		}
		return l.sendSingles(ctx, size.postings/50/rounds, date)
	})
	if err != nil {
		return nil, err
	}
	stateBytes := float64(b.nodes[0].stateBytes(ctx, b.Duration))
	postings := float64(large.filling.postings + large.singles.postings + large.batches.postings)
	return slices.Concat(
		rateAgainst("single postings", &large.singles, &small.singles),
		rateAgainst("batches", &large.batches, &small.batches),
		[]figure{small.filling.figure("  while the small ledger was filled")},
		large.steadiness(),
		[]figure{{what: "size of state.db for each posting", value: stateBytes / postings, unit: "B", note: binarySize(stateBytes)}},
	), nil
}}

// rounds is how many turns each of two ledgers takes with one kind of request, so that a change in the
// machine's speed hits both.
const rounds = 4

// compareLedgers fills the bank's node to the larger size and a second node to the smaller. Each of them then
// takes so many turns.
func (b *bank) compareLedgers(ctx context.Context, less, more ledgerSize, turns int, take func(l *fullLedger, turn int) error) (small, large *fullLedger, err error) {
	ctx, cancel := context.WithCancel(ctx) // This ends the watch on their memory.
	defer cancel()
	second, err := b.secondNode(ctx)
	defer second.kill()
	if err == nil {
		small, err = second.openFullLedger(ctx, less)
	}
	if err == nil {
		large, err = b.openFullLedger(ctx, more)
	}
	orders := [rounds][2]*fullLedger{{small, large}, {large, small}, {large, small}, {small, large}}
	for turn := range turns {
		for _, l := range orders[turn%rounds] {
			if err == nil {
				err = take(l, turn)
			}
		}
	}
	return small, large, err
}

// costsAgainst compares what a posting costs on a full ledger and on an empty one.
func costsAgainst(what string, full, empty *work, maxProcessor, maxWritten float64) []figure {
	return []figure{
		{what: what + ", processor time, full against empty", value: full.processorMicros() / empty.processorMicros(), unit: "x", atMost: maxProcessor},
		full.figure("  on the full ledger"),
		empty.figure("  on the empty ledger"),
		{what: what + ", bytes written, full against empty", value: full.writtenEach() / empty.writtenEach(), unit: "x", atMost: maxWritten},
	}
}

func rateAgainst(what string, large, small *work) []figure {
	return []figure{
		{what: what + ", rate against a tenth of the size", value: large.perSecond() / small.perSecond(), unit: "x", atLeast: 0.7},
		large.figure("  on the large ledger"),
		small.figure("  on the small ledger"),
	}
}

func (w *work) figure(what string) figure {
	note := fmt.Sprintf("%.0f us and %.1f KB written for each; p50 %.1f ms, p99 %.1f ms",
		w.processorMicros(), w.writtenEach()/1000, millis(percentile(w.latencies, 50)), millis(percentile(w.latencies, 99)))
	return figure{what: what, value: w.perSecond(), unit: "/s", note: note}
}

// defaultMaxMemoryMiB is --max-memory of the nodes.
const defaultMaxMemoryMiB = 768

// steadiness covers all that the ledger was sent, its filling too. Targets: no batch takes ten times as long
// as the median one, none gets 503, and the node stays within --max-memory.
func (l *fullLedger) steadiness() []figure {
	batches := slices.Concat(l.filling.latencies, l.batches.latencies)
	slices.Sort(batches)
	median, slowest := percentile(batches, 50), percentile(batches, 100)
	note := fmt.Sprintf("%v against %v; %v", slowest.Round(time.Millisecond), median.Round(time.Millisecond), l.size)
	return []figure{
		{what: "slowest batch against the median", value: slowest.Seconds() / median.Seconds(), unit: "x", atMost: 10, note: note},
		l.filling.figure("  batches while the ledger was filled"),
		{what: "  answers with the status 503", value: float64(l.filling.unavailable + l.singles.unavailable + l.batches.unavailable)},
		{what: "anonymous memory, highest", value: float64(l.memory.Load()) / (1 << 20), unit: "MiB", atMost: defaultMaxMemoryMiB},
	}
}
