package evm

import (
	"errors"
	"math/big"

	"github.com/btcsuite/btcd/btcec/v2"
	"github.com/btcsuite/btcd/btcec/v2/ecdsa"

	"coffer/http/service/evm/eth"
)

// transaction is what gets signed.
type transaction struct {
	chain, nonce, gas uint64
	fees
	to    eth.Address
	value *big.Int
	data  []byte

	dataFee *big.Int // what a rollup may take beyond gas; it is not signed, and nil elsewhere
}

// dynamicFee is the type of a transaction with a tip (EIP-1559). Others follow EIP-155.
const dynamicFee = 2

// sign returns the bytes to send. Equal transactions give equal bytes.
func (t transaction) sign(key *btcec.PrivateKey) ([]byte, error) {
	prefix, firstV := []byte{dynamicFee}, new(big.Int)
	fields := []any{t.chain, t.nonce, t.tip, t.price, t.gas, t.to, t.value, t.data, []any{}}
	var protection []any
	if t.tip == nil {
		prefix, protection = nil, []any{t.chain, uint64(0), uint64(0)}
		fields = []any{t.nonce, t.price, t.gas, t.to, t.value, t.data}
		firstV.SetUint64(t.chain).Lsh(firstV, 1).Add(firstV, big.NewInt(35))
	}
	message, err := eth.EncodeRLP(append(fields, protection...))
	if err != nil {
		return nil, err
	}
	compact := ecdsa.SignCompact(key, keccak(append(prefix, message...)), false) // 27 + parity, r, s
	v := firstV.Add(firstV, big.NewInt(int64(compact[0]-27)))
	signed, err := eth.EncodeRLP(append(fields, v, new(big.Int).SetBytes(compact[1:33]), new(big.Int).SetBytes(compact[33:])))
	return append(prefix, signed...), err
}

// parseTransaction reads what sign has written for a chain.
func parseTransaction(chain uint64, signed []byte) (transaction, error) {
	t := transaction{chain: chain}
	fields := []any{&t.nonce, &t.price, &t.gas, &t.to, &t.value, &t.data}
	if len(signed) > 0 && signed[0] == dynamicFee {
		signed, fields = signed[1:], []any{&t.chain, &t.nonce, &t.tip, &t.price, &t.gas, &t.to, &t.value, &t.data}
	}
	items, err := eth.SplitRLP(signed)
	if err != nil || len(items) < len(fields) {
		return t, errors.New("signed bytes are no transaction")
	}
	for i, field := range fields {
		if err := eth.DecodeRLP(items[i], field); err != nil {
			return t, err
		}
	}
	return t, nil
}

// cost is the most coins that it can take from its sender.
func (t transaction) cost() *big.Int {
	most := times(t.price, t.gas)
	if t.dataFee != nil {
		most.Add(most, t.dataFee)
	}
	return most.Add(most, t.value)
}
