//go:build measure

// Command measure is what `make bench` runs: all benchmarks, of any build of coffer. Package bench describes them.
//
// docs/contribute/performance.md has the main figures, with the machine and the commands that gave them. The figures below are
// from the same commands. A figure with "x" is a ratio.
//
// # A full ledger
//
// On the larger ledger of full-ledger, the median batch takes 79 ms and the slowest 240 ms. No request gets 503, and anonymous
// memory reaches 725 MiB. Against the empty ledger, a single posting takes 1.15 x the processor time and 1.16 x the written
// bytes. In batches, those ratios are 1.63 x and 1.30 x.
//
// cold-state counts these disk reads and bytes:
//
//	                              1 million postings, 1.0 GiB   10 million postings, 7.5 GiB
//	a balance                     28 reads, 114 KiB             113 KiB
//	a statement of one day        105 reads, 1,209 KiB          1,291 KiB
//	a single posting              89 reads, 367 KiB             429 KiB
//	the flush after it            89 reads, 367 KiB             145 reads, 589 KiB
//	a posting in a batch of 500   6.0 reads, 24 KiB             50 KiB
//	its share of the flush        0.2 reads, 1 KiB              0.7 reads, 4 KiB
//
// A posting reads no old rows. It reads one filter for each sorted run that it asks, and their number grows with the logarithm
// of the history. Under a light load, a flush comes at most once a second, and no response waits for it. Its reads differ much
// from run to run, with the merges that happen to be due.
//
// # Payments
//
//	transfers       processor time of a transfer                                     161 us
//	growth          single transfers with ten million stored, against none           0.94 x
//	                the same for batches                                             0.90 x
//	floor           the requests of transfers to a server that does nothing          40,378/s
//	virtual-cards   processor time of a charge                                       153 us
//	votes           processor time of a vote                                         134 us
//	authorizations  processor time that encryption adds with a kept and a fresh key  77 us, 3,854 us
//	escrow          processor time to fund and to release a contract                 251 us, 246 us
//	risk-models     processor time of a charge with a model, against without         1.12 x
//	                training on a million charges, and on 100,000                    11.7 s, 1.5 s
//	screening       processor time for a name                                        0.36 ms
//
// # Reads, books and proofs
//
//	reads           balances and transactions, on an empty ledger                    17,980/s, 14,142/s
//	articles        help articles                                                    17,099/s
//	history         a past balance among a million account lines, against 1,000      1.11 x
//	                the same for a page of a statement                               0.81 x
//	                a posting dated a year back, against one of today                0.92 x
//	month-end       the trial balance with one million transactions                  12 s
//	                memory for the export of the journal of ten million              241 MiB
//	checkpoints     wait for a checkpoint that covers a new entry under load, p99    1.0 s
//	                proof of an entry, p99                                           1.0 ms
//	builders        rate of 64 goroutines with the Go client, against net/http       2.42 x
//	                the same against the generator of postings, which has no JSON    1.37 x
//	                a lone caller's latency with the client, against without         1.02 x
//	                the newest ten account lines of a million, against of a hundred  0.80 x
//	                a sum over 100,000 accounts, against their trial balance         0.26 x
//	warehouse       memory for the export of a million postings                      39 MiB
//	                its time and memory, against 100,000 postings                    8.08 x, 1.03 x
//	                a run with nothing new, on the same two ledgers                  0.87 x
//
// # Webhooks and the offsite store
//
//	webhook-outage  single postings and batches behind status 500, against none      0.96 x, 0.97 x
//	webhook-backlog delivery of a million queued events, with a change of leader     6,586/s
//	                highest anonymous memory of a node                               541 MiB
//	offsite         median latency with --offsite-wait, against no store             1.60 x
//	                memory while ten times the backlog is shipped, with GOGC=25      94 against 94 MiB
//	                promotion of a standby in a planned move                         1.0 s
//
// The 95 % interval of a ratio of webhook-outage reaches up to 0.13 to either side. In webhook-backlog all events arrive, 56 of
// them twice. A replay from the offsite store applies entries on one core, as a node does, so it saves only what a node spends on
// HTTP and the log.
//
// # The back office
//
// In pages, the first visit of a page also starts the figures that are computed in the background, and costs up to 241 ms. The
// target for later visits is 100 ms.
//
// In reconciliation, the page of that name takes 18 ms with 200,000 accounts and 1,000 unmatched lines, which is 1.18 x its time
// with 2,000 accounts and 50 lines. In busy-reconciliation, it takes 2.2 ms just after 100,000 transactions were matched, which is
// 0.77 x its time with 1,000. In daily-pages, no page or search takes more than 1.43 x as long with 200,000 accounts and a million
// postings as with a hundredth of that. The target for all three ratios is 2.
//
// bank-day needs at most 593 MiB, and takes 8.15 x as long as a tenth of its volume. ach exports 10,000 payouts as NACHA files, and
// takes them all back by returns. That takes 9.4 s, or 1.00 x the time with pain.001.
//
// ten-months books a million postings a month on 2,000 accounts, and closes and archives each month. It measures before the first
// month is archived, and before the tenth is:
//
//	size of state.db                          294 MiB   463 MiB
//	time for a backup, without a rate limit   4.7 s     6.6 s
//	time for a new node to catch up           8.0 s     11.5 s
//
// # From other commands
//
// After each start, the index of customers' names takes 2 s of one AMD EPYC core for 100,000 customers:
//
//	go test ./http/service/names -bench Index
//
// The next figures are medians of three runs of full-operations with --duration 10s --kills 1, on two cores of a 2.0 GHz Xeon with
// SHA instructions. Its ledger has 500,000 postings on 200,000 accounts, so a posting's share of the accounts is larger than in
// docs/operate/sizing.md. The rates of the three runs differ by up to a third.
//
//	bytes for a posting in state.db                        1,382
//	the same after archiving and coffer compact            375
//	the same in a backup                                   821
//	postings in batches                                    18,039/s
//	time of the applying goroutine for each of them        26 us
//	single postings                                        5,840/s
//	the same beside a backup                               4,996/s
//	single postings without any texts                      7,854/s
//	reads of a balance                                     15,496/s
//	reads of a statement                                   3,046/s
//	backup of the idle node                                14 s
//	time until ready after kill -9 under batches           1.2 s
//	p99 of card authorizations beside transfers, 2,000/s   97 ms
//	the same at 500/s                                      15 ms
package main

import "coffer/node/command/bench"

func main() { bench.Main() }
