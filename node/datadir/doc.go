// Package datadir is the data directory: its lock, its identity and the names of its files.
package datadir
