package evm

import (
	"context"
	"time"

	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/service/evm/eth"
)

// Bytes that are in no block are sent again and again, whatever the node has said: pools forget.
const (
	firstResend = time.Second
	lastResend  = time.Minute
)

// slotKey names a slot of a customer.
type slotKey struct {
	sender string
	nonce  uint64
}

// attempt is the last broadcast of one slot.
type attempt struct {
	hash     string // of the variant
	at       time.Time
	pause    time.Duration  // until the next
	silence  error          // why there was no answer
	refusal  hotwallet.Code // why the last answer was no
	refusals int            // in a row
}

// broadcast sends what is due of the open slots. It is the only caller of send, and knows no bytes
// but those of committed state. It fails while a broadcast is without an answer.
func (p *pass) broadcast(ctx context.Context) (silence error) {
	before, answers, taken := p.attempts, true, true
	p.attempts = map[slotKey]attempt{}
	for _, slot := range p.slots {
		variant, key := slot.Last(), slotKey{slot.Sender, slot.Nonce}
		a := before[key]
		if a.hash != variant.Hash {
			a.hash, a.pause = variant.Hash, 0
		}
		if answers && time.Since(a.at) >= a.pause {
			p.sendOnce(ctx, variant.Raw, &a)
			a.at, a.pause = time.Now(), min(max(2*a.pause, firstResend), lastResend)
			answers = a.silence == nil // a node that hangs costs one call a pass
		}
		if p.attempts[key] = a; a.silence != nil {
			silence = a.silence
		}
		taken = p.noteAnswer(slot, a) && taken
	}
	if taken {
		p.found[hotwallet.BroadcastRefused] = false
	}
	return silence
}

func (p *pass) sendOnce(ctx context.Context, signed []byte, a *attempt) {
	switch err := p.node.send(ctx, signed); {
	case err == nil:
		p.observer.Sent("taken")
		a.silence, a.refusal, a.refusals = nil, "", 0
	case refusal(err):
		p.observer.Sent("refused")
		a.silence = nil
		a.refusal = reasonOf(err)
		a.refusals++
		if a.refusals == failureThreshold {
			p.rail.services.Logger.Warn("a node refuses a signed transaction", "customer", p.ID, "hash", a.hash, "reason", a.refusal, "err", err)
		}
	default:
		p.observer.Sent("unknown")
		a.silence = err
	}
}

// send hands signed bytes to the node. No outcome proves anything: only a block does.
func (c client) send(ctx context.Context, signed []byte) error {
	_, err := ask[eth.Hash](ctx, c, "eth_sendRawTransaction", eth.Bytes(signed))
	if refusal(err) && reasonOf(err) == noRefusal {
		return nil
	}
	return err
}

// noteAnswer has the books learn of a refusal that lasts, and of its end. It tells that the node has taken the slot.
func (p *pass) noteAnswer(slot hotwallet.Slot, a attempt) (taken bool) {
	taken, lasts := a.refusals == 0 && a.silence == nil && !a.at.IsZero(), a.refusals >= failureThreshold
	if lasts {
		p.found[hotwallet.BroadcastRefused] = true
	}
	if t := p.carried[slot.Transaction]; (taken || lasts) && t.ID != "" && t.Code != a.refusal {
		p.refusals = append(p.refusals, hotwallet.Wait{Transaction: t.ID, Code: a.refusal})
	}
	return taken
}

// lacksCoins tells that the node refuses a slot for its cost, which higher fees would only raise.
func (p *pass) lacksCoins(slot hotwallet.Slot) bool {
	return p.attempts[slotKey{slot.Sender, slot.Nonce}].refusal == hotwallet.InsufficientGas || p.carried[slot.Transaction].Code == hotwallet.InsufficientGas
}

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
