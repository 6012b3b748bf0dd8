// Package tools has no code. The folders below it are the programs behind make, and the tests that cover the whole repository: its
// architecture, its manual, the data of earlier releases, simulated years, and faults of real clusters.
//
// Nothing here is part of the program coffer. A test of one package belongs beside that package.
package tools
