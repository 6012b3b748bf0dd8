// Package custody keeps money on chains. States, confirmations and exact amounts are the
// same for every signer; rows and commands are those of the external one, which has the keys.
package custody

import "slices"

// State says what is certain of a withdrawal.
type State string

// The states of a withdrawal.
const (
	Requested State = "requested" // people have to decide; no transaction exists
	Approved  State = "approved"  // decided; still no transaction
	Submitted State = "submitted" // a signed transaction can reach the chain at any moment
	Mined     State = "mined"     // in a block that is not deep enough
	Settled   State = "settled"   // paid, for ever
	Failed    State = "failed"    // not paid, and never will be
)

// steps lead back to Requested where people have to decide anew: the payment may have been
// made before a restore, or its transaction has moved no token.
var steps = map[State][]State{
	Requested: {Approved, Submitted, Failed},
	Approved:  {Submitted, Requested, Failed},
	Submitted: {Mined, Failed},
	Mined:     {Settled, Submitted, Requested, Failed},
}

// Allows tells that one step leads to the next state.
func (s State) Allows(next State) bool { return slices.Contains(steps[s], next) }

// Final tells that no step leads on.
func (s State) Final() bool { return s == Settled || s == Failed }

// InFlight tells that the money may have left. Only a proof frees it, never time or a person.
func (s State) InFlight() bool { return s == Submitted || s == Mined }

// On BNB Smart Chain, a block is safe without the validators' votes once more than two thirds of them have built
// on it, and each validator makes several blocks in its turn (BEP-341). The chain's governance sets the length of
// a turn. BEP-619 names 16 blocks and BEP-714 names 8, so the longer turn counts here. At 0.45 seconds a block,
// the 240 blocks take 108 seconds.
const (
	bscValidators = 21
	bscSafeTurns  = 2*bscValidators/3 + 1
	bscTurnBlocks = 16
)

// Confirmations is how many blocks make a transaction final on an EVM chain whose node names no
// finalized block, unless a setting says otherwise. Its own block is the first.
func Confirmations(chainID uint64) uint64 {
	switch chainID {
	case 56, 97: // BNB Smart Chain
		return bscSafeTurns * bscTurnBlocks
	case 1, 11155111, 560048: // Ethereum, and its test networks Sepolia and Hoodi
		return ethereumFinality
	case 137: // Polygon
		return 128
	case 1337, 31337: // development chains make no blocks while idle
		return 1
	}
	return 32
}
