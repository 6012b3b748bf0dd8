//go:build measure

// Command measure is what `make bench` runs: all benchmarks, of any build of coffer. Package bench describes them.
//
// docs/contribute/performance.md has the main figures, with the machine and the command of their run. The figures below are
// from the same run. A figure with "x" is a ratio.
//
// # A full ledger
//
// On the larger ledger of full-ledger, the median batch takes 67 ms and the slowest 162 ms. No request gets 503, and anonymous
// memory reaches 716 MiB. Against the empty ledger, a single posting takes 1.29 x the processor time and 1.09 x the written
// bytes. In batches, those ratios are 1.66 x and 1.36 x.
//
// cold-state counts these disk reads and bytes:
//
//	                              1 million postings, 1.0 GiB   10 million postings, 7.4 GiB
//	a balance                     27 reads, 109 KiB             118 KiB
//	a statement of one day        111 reads, 1,240 KiB          1,222 KiB
//	a single posting              76 reads, 327 KiB             365 KiB
//	the flush after it            308 reads, 4,509 KiB          115 reads, 464 KiB
//	a posting in a batch of 500   6.1 reads, 24 KiB             40 KiB
//	its share of the flush        0.2 reads, 1 KiB              0.7 reads, 4 KiB
//
// A posting reads no old rows. It reads one filter for each sorted run that it asks, and their number grows with the logarithm
// of the history. Under a light load, a flush comes at most once a second, and no response waits for it. Its reads differ much
// from run to run, with the merges that happen to be due.
//
// # Payments
//
//	transfers       processor time of a transfer                                     106 us
//	growth          single transfers with ten million stored, against none           0.94 x
//	floor           the requests of transfers to a server that does nothing          44,965/s
//	virtual-cards   processor time of a charge                                       132 us
//	votes           processor time of a vote                                         101 us
//	authorizations  processor time that encryption adds with a kept and a fresh key  61 us, 3,354 us
//	escrow          processor time to fund and to release a contract                 171 us, 178 us
//	risk-models     processor time of a charge with a model, against without         1.10 x
//	                training on a million charges, and on 100,000                    8.1 s, 0.87 s
//	screening       processor time for a name                                        0.18 ms
//
// # Reads, books and proofs
//
//	reads           balances and transactions, on an empty ledger                    20,632/s, 19,519/s
//	articles        help articles                                                    21,752/s
//	history         a past balance among a million account lines, against 1,000      0.99 x
//	                the same for a page of a statement                               0.93 x
//	                a posting dated a year back, against one of today                0.97 x
//	month-end       the trial balance with one million transactions                  5 s
//	                memory for the export of the journal of ten million              220 MiB
//	checkpoints     wait for a checkpoint that covers a new entry under load, p99    1.0 s
//	                proof of an entry, p99                                           0.4 ms
//	builders        rate of 64 goroutines with the Go client, against net/http       2.08 x
//	                the same against the generator of postings, which has no JSON    1.38 x
//	                a lone caller's latency with the client, against without         1.01 x
//	                the newest ten account lines of a million, against of a hundred  0.90 x
//	                a sum over 100,000 accounts, against their trial balance         0.20 x
//	warehouse       memory for the export of a million postings                      37 MiB
//	                its time and memory, against 100,000 postings                    9.55 x, 1.06 x
//	                a run with nothing new, on the same two ledgers                  0.99 x
//
// # Webhooks and the offsite store
//
//	webhook-outage  single postings and batches behind status 500, against none      0.98 x, 0.98 x
//	webhook-backlog delivery of a million queued events, with a change of leader     11,147/s
//	                highest anonymous memory of a node                               576 MiB
//	offsite         median latency with --offsite-wait, against no store             1.40 x
//	                memory while ten times the backlog is shipped, with GOGC=25      111 against 93 MiB
//	                promotion of a standby in a planned move                         0.5 s
//
// The 95 % interval of a ratio of webhook-outage reaches up to 0.07 to either side, but 0.23 for batches behind status 500. In
// webhook-backlog all events arrive, 55 of them twice. A replay from the offsite store applies entries on one core, as a node
// does, so it saves only what a node spends on HTTP and the log.
//
// # The back office
//
// In pages, the first visit of a page also starts the figures that are computed in the background, and costs up to 228 ms. The
// target for later visits is 100 ms.
//
// In reconciliation, the page of that name takes 9.7 ms with 200,000 accounts and 1,000 unmatched lines, which is 1.28 x its time
// with a hundredth of each. In busy-reconciliation, it takes 1.7 ms just after 100,000 transactions were matched, which is 1.40 x
// its time with 1,000. In daily-pages, no page or search takes more than 1.48 x as long with 200,000 accounts and a million postings
// as with a hundredth of that. The target for all three ratios is 2. While the overview's sums over all accounts are renewed in the
// background, that page takes 2.1 x as long.
//
// bank-day needs at most 505 MiB, and a tenth of its volume takes 3.6 s. ach exports 10,000 payouts as NACHA files, and takes them
// all back by returns. That takes 0.96 x the time with pain.001, in four runs of each. Ten times as many take 11.0 x as long.
//
// ten-months books a million postings a month on 2,000 accounts, and closes and archives each month. It measures before the first
// month is archived, and before the tenth is:
//
//	size of state.db                          296 MiB   480 MiB
//	time for a backup, without a rate limit   3.3 s     4.3 s
//	time for a new node to catch up           5.8 s     7.4 s
//
// # Outside that run
//
// After each start, the index of customers' names takes 2 s of one AMD EPYC core for 100,000 customers:
//
//	go test ./http/service/names -bench Index
//
// An older processor has lower rates. These figures are from two runs of full-operations with the default flags, on two cores
// of a 2.0 GHz Xeon without SHA instructions. Its ledger has 500,000 postings on 200,000 accounts, so a posting's share of the
// accounts is larger than in docs/operate/sizing.md.
//
//	bytes for a posting in state.db                        1,414
//	the same after archiving and coffer compact            376
//	the same in a backup                                   821
//	postings in batches                                    15,123/s, 14,352/s
//	single postings                                        5,855/s, 5,753/s
//	single postings without any texts                      8,403/s, 7,794/s
//	reads of a balance                                     15,531/s, 15,499/s
//	reads of a statement                                   2,701/s, 2,662/s
//	time until ready after kill -9 under batches           1.2 s, 1.5 s
//	p99 of card authorizations beside transfers, 2,000/s   131 ms, 155 ms
//	the same at 500/s                                      19 ms, 35 ms
//
// On that Xeon, audit takes 11.9 x as long for coffer verify as with a tenth of the postings and accounts (--transfers 1000000).
// The ratio is 9.4 x for a restore, and 10.1 x for coffer verify snapshot.
package main

import "coffer/node/command/bench"

func main() { bench.Main() }
