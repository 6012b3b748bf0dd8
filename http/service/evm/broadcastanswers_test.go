package evm

import (
	"fmt"
	"net/http"
	"testing"

	"coffer/fsm/product/mypayverse/hotwallet"
)

// messages are those of one client's errors, by the reason that each must get.
type messages map[hotwallet.Code][]string

// checkBroadcasts has a node answer one broadcast with each message.
func checkBroadcasts(t *testing.T, all messages) {
	t.Helper()
	for want, list := range all {
		for _, message := range list {
			node := answering(t, http.StatusOK, fmt.Sprintf(`"error":{"code":-32000,"message":%q}`, message))
			got := noRefusal
			if err := node.send(t.Context(), []byte{1}); err != nil {
				got = reasonOf(err)
				if got == noRefusal {
					t.Errorf("%q fails the broadcast: %v", message, err)
				}
			}
			if got != want {
				t.Errorf("%q gives the reason %q, want %q", message, got, want)
			}
		}
	}
}

// The words are in core/txpool/errors.go and core/error.go of ethereum/go-ethereum.
func TestGethsAnswersToABroadcastAreRecognised(t *testing.T) {
	checkBroadcasts(t, messages{
		noRefusal:                 {"already known", "nonce too low: next nonce 8, tx nonce 7"},
		hotwallet.InsufficientGas: {"insufficient funds for gas * price + value: balance 0, tx cost 21000, overshot 21000"},
		hotwallet.FeeTooLow: {
			"transaction underpriced", "replacement transaction underpriced", "transaction gas price below minimum",
			"max fee per gas less than block base fee",
		},
		hotwallet.BroadcastRefused: {"nonce too high", "invalid sender", "exceeds block gas limit", "account limit exceeded"},
	})
}

// The words are in Nethermind.TxPool/TxPoolErrorMessages.cs and AcceptTxResult.cs of NethermindEth/nethermind.
func TestNethermindsAnswersToABroadcastAreRecognised(t *testing.T) {
	checkBroadcasts(t, messages{
		noRefusal:                  {"already known", "nonce too low"},
		hotwallet.InsufficientGas:  {"insufficient funds for gas * price + value"},
		hotwallet.FeeTooLow:        {"transaction underpriced", "replacement transaction underpriced"},
		hotwallet.BroadcastRefused: {"nonce too high", "nonce too far in future", "node is syncing"},
	})
}

// The words are in older versions of AcceptTxResult.cs, which may add details after a comma. OwnNonceAlreadyUsed
// is about another transaction that is only in the pool, so the node has not taken this one.
func TestOlderNethermindsAnswersToABroadcastAreRecognised(t *testing.T) {
	checkBroadcasts(t, messages{
		noRefusal:                  {"AlreadyKnown", "OldNonce", "OldNonce, with details"},
		hotwallet.InsufficientGas:  {"InsufficientFunds", "InsufficientFunds, with details"},
		hotwallet.FeeTooLow:        {"FeeTooLow", "FeeTooLowToCompete", "ReplacementNotAllowed"},
		hotwallet.BroadcastRefused: {"NonceGap", "GasLimitExceeded", "OwnNonceAlreadyUsed"},
	})
}

// The words are in txnprovider/txpool/txpoolcfg/txpoolcfg.go of erigontech/erigon. Erigon puts a class before
// them, and that class is INTERNAL_ERROR even for some harmless answers.
func TestErigonsAnswersToABroadcastAreRecognised(t *testing.T) {
	checkBroadcasts(t, messages{
		noRefusal: {
			"ALREADY_EXISTS: already known", "INTERNAL_ERROR: existing txn with same hash", "INTERNAL_ERROR: existing tx with same hash",
			"INTERNAL_ERROR: nonce too low",
		},
		hotwallet.InsufficientGas: {"INTERNAL_ERROR: insufficient funds"},
		hotwallet.FeeTooLow: {
			"FEE_TOO_LOW: underpriced", "FEE_TOO_LOW: replacement transaction underpriced", "FEE_TOO_LOW: fee too low",
			"INTERNAL_ERROR: could not replace existing tx",
		},
		hotwallet.BroadcastRefused: {"INVALID: invalid sender", "INTERNAL_ERROR: pending sub-pool is full"},
	})
}

// The words are in RpcErrorType.java of hyperledger/besu. Older releases say "Upfront cost".
func TestBesusAnswersToABroadcastAreRecognised(t *testing.T) {
	checkBroadcasts(t, messages{
		noRefusal: {"Known transaction", "Nonce too low"},
		hotwallet.InsufficientGas: {
			"Upfront gas cost exceeds account balance", "Upfront cost exceeds account balance", "Insufficient funds for transfer",
		},
		hotwallet.FeeTooLow: {
			"Gas price below configured minimum gas price", "Gas price below current base fee", "Replacement transaction underpriced",
		},
		hotwallet.BroadcastRefused: {"Nonce too high", "Transaction fee cap exceeded", "An invalid transaction with a lower nonce exists"},
	})
}

// The words are in crates/rpc/rpc-eth-types/src/error/mod.rs of paradigmxyz/reth.
func TestRethsAnswersToABroadcastAreRecognised(t *testing.T) {
	checkBroadcasts(t, messages{
		noRefusal:                 {"already known", "nonce too low: next nonce 8, tx nonce 7"},
		hotwallet.InsufficientGas: {"insufficient funds for gas * price + value: have 0 want 21000"},
		hotwallet.FeeTooLow: {
			"transaction underpriced", "replacement transaction underpriced", "max fee per gas less than block base fee",
			"transaction priority fee below minimum required priority fee 1000",
		},
		hotwallet.BroadcastRefused: {"txpool is full", "address already reserved", "max priority fee per gas higher than max fee per gas"},
	})
}

func TestAnUnknownTransactionTypeIsNoKnownTransaction(t *testing.T) {
	checkBroadcasts(t, messages{hotwallet.BroadcastRefused: {"unknown transaction type"}})
}
