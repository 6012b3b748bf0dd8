//go:build measure

// Command measure is what `make bench` runs: all benchmarks, of any build of coffer.
package main

import "coffer/node/command/bench"

func main() { bench.Main() }
