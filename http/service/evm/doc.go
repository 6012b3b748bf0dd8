// Package evm is the rail for tokens on EVM chains: it derives keys, signs, sends and reads blocks.
// It reports what it sees, and fsm/product/mypayverse/hotwallet decides. No bytes are sent that were not read
// from committed state, so a crash or a deposed leader can only repeat them.
package evm
