package gethtest

import (
	"math/big"

	"github.com/btcsuite/btcd/btcec/v2"
	"github.com/btcsuite/btcd/btcec/v2/ecdsa"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/rlp"
	"golang.org/x/crypto/sha3"
)

const chainID = 1337

// Swallow says yes to a broadcast and passes nothing on.
func Swallow(call Call) Answer {
	return Result(hexutil.Bytes(keccak(hexutil.MustDecode(call.Params[0].(string)))))
}

// Spend broadcasts a transfer under a private key, as any wallet would, and returns its hash.
func (c *Chain) Spend(private []byte, nonce uint64, to, amount string) string {
	c.t.Helper()
	const price, gas uint64 = 2e9, 300_000
	fields := []any{nonce, price, gas, hexutil.MustDecode(c.Token), uint(0), hexutil.MustDecode(c.call(transfer, number(to), base(amount))["data"])}
	message, err := rlp.EncodeToBytes(append(fields, uint(chainID), uint(0), uint(0)))
	c.check(err)
	key, _ := btcec.PrivKeyFromBytes(private)
	signature := ecdsa.SignCompact(key, keccak(message), false)
	v := uint(signature[0]-27) + 2*chainID + 35 // EIP-155
	signed, err := rlp.EncodeToBytes(append(fields, v, new(big.Int).SetBytes(signature[1:33]), new(big.Int).SetBytes(signature[33:])))
	c.check(err)
	return Ask[string](c, Broadcast, hexutil.Bytes(signed))
}

func keccak(data []byte) []byte {
	hash := sha3.NewLegacyKeccak256()
	hash.Write(data)
	return hash.Sum(nil)
}
