// # The benchmarks
//
// Reports show a benchmark's code, and most files are named by it. --only takes the name or the code.
//
//	full-ledger             P36  a bank's postings on a full ledger, against an empty one; this is the main benchmark
//	ten-million             P37  the same with a million accounts and ten million postings, against a tenth of that
//	full-operations         P43  sizes, rates, card latency and starts after a kill on the full ledger, for comparing two builds
//	cold-state              P44  disk reads of a posting, a balance and a statement when none of state.db is in memory
//	postings                P22  bare postings of the ledger API on an empty ledger, singly and in batches
//	transfers               P1   transfers of AEVION, one in each request
//	batches                 P3   transfers in batches
//	latency                 P5   one client's wait for a transfer
//	growth                  P7   transfers on a full ledger, against an empty one
//	webhooks                P11  transfers while subscriptions listen, and their webhooks
//	virtual-cards           P12  charges on virtual cards
//	votes                   P13  votes
//	authorizations          P15  card authorizations of VaultsPay
//	escrow                  P16  escrow contracts of VirtuOZ
//	reads                   P10  reads of balances and transactions
//	articles                P17  reads of help articles
//	history                 P23  past balances, statements and back-dated postings on a long account
//	month-end               P24  the trial balance, the journal and the closing of a month
//	checkpoints             P20  the wait for a checkpoint, and proofs
//	verification            P6   coffer verify on a data directory
//	audit                   P40  coffer verify, a restore and verify snapshot, each on a million of a bank's postings
//	snapshots               P21  the check of an auditor's export
//	cluster-full-ledger          the load of full-ledger on three nodes, with the processor time of the leader and of a follower
//	cluster-transfers       P2   transfers on three nodes
//	cluster-batches         P4   batches on three nodes
//	webhook-outage          P41  postings on three nodes while a ledger's webhook fails, against none
//	webhook-backlog         P42  a million events queued for a dead receiver, and their delivery
//	failover                     the pause after the leader is killed
//	rejoin                       the return of a follower that needs the whole state
//	start                   P8   a start, after a stop and after a kill
//	backup                  P9   transfers beside a backup
//	offsite                 P31  shipping to an offsite store, and replaying from it
//	builders                P32  the Go client, and queries of the ledger API
//	screening               P33  transfers beside sanctions lists
//	rescreening             P34  screening all customers against a new list
//	console                 P14  transfers while the console is open
//	pages                   P30  every page of the console on a full ledger
//	reconciliation               the reconciliation page on a large ledger and on a hundredth of it
//	busy-reconciliation          that page with 100,000 matched transactions and with 1,000
//	daily-pages                  a treasurer's pages and searches with a million postings and with 10,000
//	ten-months              P29  the size and backups of a ledger that is archived each month
//	bank-day                P35  a day of statement lines and payouts
//	ach                     P45  payouts and their returns in NACHA files, against pain.001 and against ten times as many
//	warehouse               P38  exports of a bank's postings to Parquet, and postings beside them
//	risk-models             P39  training a risk model, and charges on virtual cards with and without one
//	transfer-costs          P25  processor time and bytes of a transfer
//	posting-costs           P26  the same for a posting
//	cluster-transfer-costs  P27  the costs of a transfer on three nodes
//	cluster-posting-costs   P28  the costs of a posting on three nodes
//	floor                        the load generator against a server that does nothing
//	postgres                     transfers in PostgreSQL, if it is installed
//
// Targets are for the default flags. A target in requests a second is a floor for two cores of a 2.0 GHz Xeon without SHA
// instructions. docs/contribute/performance.md has the main figures, and the comment of node/tools/measure has the others.
//
// # A bank's postings
//
// full-ledger and ten-million run two nodes under coffer serve, with TLS and default flags. Each posting has a random
// idempotency key, a random reference, a description and two pairs of metadata, one of them unique. It picks both accounts at
// random. 64 clients send single postings, and four send batches of 500.
//
// Both nodes are filled first, with the value dates of several past days. They then take four turns each with single postings,
// and four with batches. Processor time and written bytes include the flush after each turn, and the bytes include the access
// log and the responses. A request that gets 503 is counted and sent again.
//
// An account's first posting of a day costs most. So ten-million sends both ledgers their batches as whole days, with as many
// postings a day as there are accounts. That is one day for the larger ledger, and four for the smaller.
//
// # Operating a full ledger
//
// full-operations is made for --against. It fills the larger ledger of full-ledger once, with the sandbox on to fund cards and
// wallets. It then measures, in this order:
//
//   - The disk space of state.db, with and without its free pages.
//   - The size of a backup, which a copy of the node makes. That copy then closes, seals and archives all days, stops, and is
//     measured again after coffer compact.
//   - The turns and reads of full-ledger, without the empty ledger.
//   - The time of coffer backup create on the idle node, and the rate of single postings while backups run.
//   - Single postings without reference, description or metadata.
//   - The processor time of the goroutine that applies the log, from a profile of the node under batches.
//   - Card authorizations with TLS: 2,000 a second beside as many transfers, and then 500 of each. A latency counts from when
//     its request was due, so a p50 of seconds means that the machine cannot keep the rate.
//   - The time until the node is ready after kill -9. It is the median of --kills kills, each after a random 10 to 30 % of
//     --duration under batches. It ends when /readyz succeeds, the chain is long enough for all acknowledged postings, and a new
//     posting is booked. The files stay in the system's cache.
//
// Sizes are divided by the number of postings. They include the accounts, one funding entry for each account, and all
// idempotency keys, since none expires during a run.
//
// The sizes in docs/operate/sizing.md have these sources:
//
//   - A posting with texts comes from ten-million. Its size in the archive was measured with 100,000 such postings.
//   - A posting without texts comes from posting-costs, and a transfer of AEVION from transfer-costs, each with one in a request.
//     A size in state.db includes the remembered response, which is dropped after COFFER_REQUEST_RETENTION.
//   - An archived posting without texts, and what stays for each account and day, come from ten-months.
//   - What stays for a reference, and for two pairs of metadata of which one is unique, comes from the sorted runs of
//     full-ledger. Its references all have one length, which packs best.
//
// By these figures, postings without texts need about a third of that page's estimates for 60 days, and two thirds of what stays
// each year.
//
// # A state that outgrows memory
//
// cold-state measures one ledger of 200,000 accounts after one day of a million postings, and again after ten such days.
// --transfers scales accounts and postings, and --duration the number of requests. Statements cover the last booked day, and
// postings have the next day's date, so only the history before them differs.
//
// Before each request, the benchmark evicts its node's state.db, and no other file, with process_madvise and posix_fadvise. It
// goes on once mincore finds no page of the file in memory. That takes Linux 5.10, CAP_SYS_NICE and a --dir on a disk.
// Otherwise the report says "skipped", with the reason.
//
// Reads are the node's major page faults. Bytes are its read_bytes in /proc, which include readahead. A leaf of 16 KiB or more
// counts as one read, although the rest of it takes a second request. A single request reads even the roots of its trees, while
// the 500 postings of a batch share pages. The caches on the node's heap stay warm, and no scrub runs. What the node reads
// between a response and the end of the next flush is reported apart, and so is a second without requests.
//
// The target is that a posting reads only the filters of the sorted runs that its history has gained. Ten times the history adds
// two levels of up to three runs each. A filter takes 8 KiB, and the branch page that leads to it 4 KiB.
//
// # A dead receiver
//
// webhook-outage loads two clusters of three nodes in bursts. One has a failing webhook, and each is suspended while the other is
// measured. After about --duration the two swap roles, so that neither's luck counts. The receiver is a closed port or responds
// with 500, and postings come singly or in batches of 50. Each turn has a new webhook, so it measures the start of an outage, when
// attempts are most frequent.
//
// webhook-backlog books a million postings behind a closed port, then opens the port and books one more. It kills the leader when
// half are booked, and again when half have arrived. It fails unless the distinct ids at the receiver are exactly those that
// /events lists.
//
// Both run under coffer dev, which prints every attempt with its body. The figures include that cost.
//
// # The console
//
// pages makes 100,000 customers, a million transactions, 5,000 pending items of the payment APIs, and as many of a ledger with a
// bank account. It then follows the console's links and filters with every role. It measures processor time on Linux, and elapsed
// time elsewhere. reconciliation and busy-reconciliation take the median of 300 requests.
//
// # Bursts
//
// With --against and --bursts, each build is suspended during the other's turns on Linux, so that it pays for its own flushes.
// Bursts have loads of their own, which --help lists. There, batches are those of bare postings, and bank-batches those of a
// bank. full-postings and full-batches send a bank's postings to the ledger of full-ledger, without TLS. full-balances and
// full-statements read its accounts. holds places holds and captures them, and charges charges virtual cards.
//
// Without bursts, the four benchmarks of costs suit a comparison of two builds best.
package bench
