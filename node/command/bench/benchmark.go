// Package bench measures builds of coffer. It starts them as real processes,
// loads them over HTTP like any client, and prints each figure beside its target.
//
// Each benchmark is one file: what it measures, with which settings, and what
// must be reached. Each starts with an empty ledger on nodes of its own. The load
// generator shares the machine with them, so it sends ready-made bytes and costs a
// few microseconds a request.
//
// Main runs all of them for developers. Command is `coffer bench`, which runs some of them
// on the program itself and has a report of its own.
//
// The files that only Main reaches have the build tag measure, so the program does not contain them.
package bench

import (
	"context"
	"os"
	"time"
)

// options are the command line. The defaults are what the targets are for.
type options struct {
	Only      []string      `placeholder:"ID" help:"Benchmarks to run, by name or code, such as postings,batches. Default all."`
	Program   string        `placeholder:"FILE" default:"bin/coffer" type:"existingfile" help:"Build to measure."`
	Against   string        `placeholder:"FILE" type:"existingfile" help:"Another build: both take turns, and the ratios of their medians are printed."`
	Pairs     int           `default:"3" help:"How many turns each of the two takes."`
	Bursts    int           `placeholder:"N" help:"With --against: each pair runs side by side, and takes N bursts of 150 ms in turns. --only then names postings, transfers, batches, bank-batches, full-postings, full-batches, full-balances, full-statements, holds, charges, cluster, forwarded or lone."`
	Nodes     int           `placeholder:"N" help:"Run only the benchmarks of a cluster, with so many nodes on this machine. Those of a cluster take 3 otherwise."`
	Duration  time.Duration `default:"20s" help:"Length of a timed phase. That of the benchmark batches is three times as long."`
	Clients   int           `default:"64" help:"Connections with one request each under way; batches take 4."`
	Wallets   int           `default:"10000" help:"Wallets, of 4 owners."`
	Transfers int64         `default:"10000000" help:"Size of the largest ledgers, which are those of growth, start, ten-million and cold-state. It scales all others too: full-ledger and full-operations take a twentieth, and most other benchmarks a tenth. Contracts, customers and statement lines are a hundredth."`
	State     int64         `default:"1073741824" help:"Bytes of state that a follower lacks when it joins again."`
	Kills     int           `default:"10" help:"How often the leader is killed, and the node of full-operations."`
	Lists     []string      `placeholder:"DIR" type:"existingdir" help:"Folders with the files of one sanctions list each, for screening and rescreening. Default a made-up list."`
	Verify    bool          `help:"After each benchmark, kill its nodes and run coffer verify on their files."`
	Dir       string        `placeholder:"DIR" type:"existingdir" help:"Where temporary files go. Default the system's directory, or the working one if that is in memory."`
}

// benchmark is one row of the table of targets, in a file of its own.
type benchmark struct {
	id      string
	cluster bool   // it takes several nodes
	empty   bool   // its ledger begins without wallets
	served  bool   // its nodes run under `serve`, with TLS
	verb    string // of the program that it needs and an earlier release lacks; may be empty
	// environment of its nodes beside that of all.
	environment []string
	measure     func(context.Context, *bank) ([]figure, error)
}

// onDisk is the system's directory for temporary files, or the working one if that is in memory.
func onDisk() string {
	if filesystemOf(os.TempDir()) == "tmpfs" {
		return "."
	}
	return os.TempDir()
}
