//go:build linux

// # Running the faults
//
// docs/contribute/testing.md lists the faults. Tests are named by a fault's code. COUNT, LANES and MINUTES steer only the tests
// of this package. Those of store, cluster and node, as for power-loss, have fixed counts. A fault of TestFaults ends with a line
// that begins with FAULTS and gives its counts and violations, also when its time is over. Every second node of a cluster stores
// its ledger in sorted runs, however small it is.
//
// # The larger faults
//
// T4 (crash) kills a process under load, in a command, in a step of the setup, or while it installs a snapshot. It takes
// several hours on two cores. Each of its tests, and each command of TestT4CrashedVerbs, can run by itself:
//
//	FAULTS=1 go test -v -timeout 24h ./node/tools/rig -run 'TestT4CrashedVerbs/compact'
//
// T23 (mixed-releases) builds the previous release, so it needs a full git clone.
//
// T24 (postings): every node must list each acknowledged write once, and balances must be their sums.
//
// T25 (site-loss) destroys all nodes under load, after kills, a failing offsite store and sometimes a new data key, which Vault
// wraps. Three stores of four are in SeaweedFS, behind a proxy that throttles, cuts, hangs, refuses and expires credentials.
// Under an object lock, the end of the log is deleted. A site failover must refuse a retired key. It must lose nothing with
// --offsite-wait, and otherwise only the last second. Two more tests measure a slow line and an idle site.
//
// T26 (clients) installs each client of the ledger API in an empty project. Every call must count once.
//
// T27 (bank-link) exposes a bank connection to kills, lost answers and old leaders at every step, to bad files and full disks,
// and to one backup that is restored twice. The bank takes uploads at once, hands files out once, forbids renaming, cuts ids,
// hides a sum's id, and books charges and rejections under a payout's id. Every other cluster uses OpenSSH and gpg. No payout
// may reach the bank twice or get lost, and the books must have the bank's balance. A ledger also gets every sequence of four
// answers to a payout, with a restore at each point.
//
// T28 (bad-disk) lets one disk of three flip a bit, lose, repeat or misplace a page write, or lose state.db, under payments on
// two APIs. It hits either file, on a leader or a follower, running or stopped. Free pages make some files larger than 256 MiB.
// No write may be lost or doubled, no node may need a person, and no pause may be longer than a failover. Wrong responses are
// counted. Further tests have two bad disks, disputes and single nodes.
//
// T29 (mistakes) lets the operator of three nodes spoil a file, leave a step out, do it twice or do it on the wrong machine.
// Whenever coffer status says "All is well", the test restores, restarts each node, kills one and pays. Once the mistakes are
// undone, coffer status must say so.
//
// T30 (forgery) changes rows of every table, and of every file of an auditor's export. A verification must refuse that, or name
// the table as not covered.
//
// T31 (rollback) returns one, two or all three nodes to a snapshot, with or without an offsite store, while payments and exports
// go on. The others keep running or come back late. The cluster must have all acknowledged payments or stop. A recovery may lose
// only what it lists, and no payout may leave again once a node has the proof.
package rig
