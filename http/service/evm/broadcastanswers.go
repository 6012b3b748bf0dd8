package evm

import "coffer/fsm/product/mypayverse/hotwallet"

// noRefusal is the reason of an error that refuses nothing: the node has the transaction already, or a block has
// used its nonce. Reading that block shows which transaction has used the nonce.
const noRefusal hotwallet.Code = ""

// broadcastAnswers has the words with which clients answer eth_sendRawTransaction, in lower case. The first row
// whose words are part of the error's message decides. Error codes cannot decide, because most clients give all
// these errors the same code. broadcastanswers_test.go names the source files of each client.
//
// Nethermind now uses geth's words. Its older releases answer with the name of the result, such as AlreadyKnown.
var broadcastAnswers = []struct {
	words  string
	reason hotwallet.Code
}{
	// This row keeps "known transaction" from matching an error about an unknown transaction type.
	{"unknown transaction", hotwallet.BroadcastRefused},

	{"already known", noRefusal},               // geth, Nethermind, Erigon, Reth
	{"alreadyknown", noRefusal},                // older Nethermind
	{"known transaction", noRefusal},           // Besu
	{"existing txn with same hash", noRefusal}, // Erigon
	{"existing tx with same hash", noRefusal},  // older Erigon
	{"nonce too low", noRefusal},               // all five
	{"oldnonce", noRefusal},                    // older Nethermind

	{"insufficient funds", hotwallet.InsufficientGas},           // all five
	{"insufficientfunds", hotwallet.InsufficientGas},            // older Nethermind
	{"cost exceeds account balance", hotwallet.InsufficientGas}, // Besu

	// The fee is too low for the node's pool.
	{"underpriced", hotwallet.FeeTooLow},                    // all five, for a replacement too
	{"price below minimum", hotwallet.FeeTooLow},            // geth
	{"less than block base fee", hotwallet.FeeTooLow},       // geth, Reth
	{"feetoolow", hotwallet.FeeTooLow},                      // older Nethermind, in FeeTooLowToCompete too
	{"fee too low", hotwallet.FeeTooLow},                    // Erigon
	{"price below configured minimum", hotwallet.FeeTooLow}, // Besu
	{"price below current base fee", hotwallet.FeeTooLow},   // Besu
	{"priority fee below minimum", hotwallet.FeeTooLow},     // Reth

	// The fee is too low to replace the transaction that the pool has for this nonce.
	{"replacementnotallowed", hotwallet.FeeTooLow},         // older Nethermind
	{"could not replace existing tx", hotwallet.FeeTooLow}, // Erigon
}

// reasonOf turns the error with which a node has answered a broadcast into a code. The node's own words are kept
// nowhere, because they may repeat the URL.
func reasonOf(err error) hotwallet.Code {
	for _, answer := range broadcastAnswers {
		if refusal(err, answer.words) {
			return answer.reason
		}
	}
	return hotwallet.BroadcastRefused
}
