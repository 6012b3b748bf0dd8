package evm

import (
	"context"
	"errors"
	"math/big"

	"github.com/btcsuite/btcd/btcec/v2"

	"coffer/fsm/custody"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/service/evm/eth"
)

var errNoKey = errors.New("none of this node's master keys derives the address of the sending wallet")

// sender is a wallet at the head, less all that its signed transactions can still take.
type sender struct {
	address string
	key     *btcec.PrivateKey
	nonce   uint64 // the next one
	mined   uint64 // nonces that blocks have used
	room    int    // in its window
	tokens  custody.Native
	coins   *big.Int
	dry     bool // its coins were too few for a transaction of this pass
}

// sender looks at a wallet once in a pass.
func (s *signing) sender(ctx context.Context, address string) (*sender, error) {
	if known := s.senders[address]; known != nil {
		return known, nil
	}
	wallet, open := s.wallets[address], s.slotsOf(address)
	key := s.rail.privateKey(wallet)
	if key == nil {
		s.found[hotwallet.KeysMissing] = true
		return nil, errNoKey
	}
	a, err := s.node.account(ctx, s.Settings.Token, address, s.Read.Number)
	if err != nil {
		return nil, err
	}
	from := &sender{address: address, key: key, mined: a.Nonce, nonce: max(wallet.Nonce, a.Nonce), room: hotwallet.Window - len(open), tokens: a.Tokens, coins: a.Coins.Big()}
	if wallet.User == "" && (!wallet.Counted || a.Nonce > wallet.Nonce) {
		from.room = 0 // until a report has said whose those nonces are
	}
	for _, slot := range open {
		t, err := s.lastOf(slot)
		if err != nil {
			return nil, err
		}
		if from.coins.Sub(from.coins, t.cost()); slot.Coins == "" {
			from.tokens = from.tokens.Minus(s.carried[slot.Transaction].Amount)
		}
	}
	s.senders[address] = from
	return from, nil
}

// lastOf is the variant of a slot that is being sent, with the present fee of a rollup.
func (s *signing) lastOf(slot hotwallet.Slot) (transaction, error) {
	market, err := s.market()
	if err != nil {
		return transaction{}, err
	}
	t, err := parseTransaction(s.Chain.ID, slot.Last().Raw)
	t.dataFee = market.dataFee
	return t, err
}

// spend sets coins aside, if they are there.
func (s *sender) spend(coins *big.Int) bool {
	if coins.Sign() > 0 && s.coins.Cmp(coins) < 0 {
		return false
	}
	s.coins.Sub(s.coins, coins)
	return true
}

// open signs a transaction with the sender's next nonce.
func (s *signing) open(from *sender, t transaction, purpose hotwallet.Signature) error {
	t.nonce = from.nonce
	from.nonce++
	from.room--
	return s.add(from, t, purpose)
}

// add signs a transaction for the command. The bytes go nowhere else.
func (s *signing) add(from *sender, t transaction, purpose hotwallet.Signature) error {
	raw, err := t.sign(from.key)
	if err != nil {
		return err
	}
	purpose.Sender, purpose.Nonce, purpose.Coins = from.address, t.nonce, custody.NativeOf(t.value)
	purpose.Variant.Raw, purpose.Variant.Hash = raw, eth.Hex(keccak(raw))
	s.signatures = append(s.signatures, purpose)
	return nil
}
