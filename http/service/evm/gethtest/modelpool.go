package gethtest

import (
	"fmt"
	"math/big"
	"slices"

	"github.com/btcsuite/btcd/btcec/v2/ecdsa"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/rlp"
)

// modelTransaction is one of type 2 (EIP-1559).
type modelTransaction struct {
	Chain, Nonce uint64
	Tip, Price   *big.Int
	Gas          uint64
	To           common.Address
	Value        *big.Int
	Data         []byte
	Access       []any
	Parity       uint8
	R, S         *big.Int

	hash, from string
}

func decode(raw []byte) (t modelTransaction, err error) {
	if err := rlp.DecodeBytes(raw[1:], &t); err != nil {
		return t, err
	}
	message, err := rlp.EncodeToBytes([]any{t.Chain, t.Nonce, t.Tip, t.Price, t.Gas, t.To, t.Value, t.Data, t.Access})
	if err != nil {
		return t, err
	}
	signature := slices.Concat([]byte{27 + t.Parity}, common.BigToHash(t.R).Bytes(), common.BigToHash(t.S).Bytes())
	key, _, err := ecdsa.RecoverCompact(signature, keccak(slices.Concat(raw[:1], message)))
	if err != nil {
		return t, err
	}
	t.hash = hexutil.Encode(keccak(raw))
	t.from = hexutil.Encode(keccak(key.SerializeUncompressed()[1:])[12:])
	return t, nil
}

// admit puts a transaction into the pool, or refuses it in the words of geth 1.16.
func (m *Model) admit(signed string) Answer {
	t, err := decode(hexutil.MustDecode(signed))
	if err != nil {
		return Refusal(err.Error())
	}
	m.variants[t.hash] = true
	balance := m.newest().coins.of(t.from)
	next := m.newest().nonces[t.from]
	cost := new(big.Int).Mul(t.Price, new(big.Int).SetUint64(t.Gas))
	cost.Add(cost, t.Value).Add(cost, big.NewInt(m.L1Fee))
	at := slices.IndexFunc(m.pool, func(p modelTransaction) bool { return p.from == t.from && p.Nonce == t.Nonce })
	switch {
	case at >= 0 && m.pool[at].hash == t.hash:
		return Refusal("already known")
	case t.Tip.Int64() < m.MinTip:
		const text = "transaction gas price below minimum: gas tip cap %v, minimum needed %v"
		return Refusal(fmt.Sprintf(text, t.Tip, m.MinTip))
	case t.Nonce < next:
		return Refusal(fmt.Sprintf("nonce too low: next nonce %v, tx nonce %v", next, t.Nonce))
	case balance.Cmp(cost) < 0:
		const text = "insufficient funds for gas * price + value: balance %v, tx cost %v, overshot %v"
		return Refusal(fmt.Sprintf(text, balance, cost, new(big.Int).Sub(cost, balance)))
	case m.PoolFull:
		return Refusal("txpool is full")
	case at < 0:
		m.pool = append(m.pool, t)
	case 10*t.Price.Int64() < 11*m.pool[at].Price.Int64():
		return Refusal("replacement transaction underpriced")
	default:
		m.pool[at] = t
	}
	return Result(t.hash)
}

// pendingNonce counts the transactions of a sender in the pool too, as far as they follow each other.
func (m *Model) pendingNonce(sender string) uint64 {
	nonce := m.block("latest").nonces[sender]
	for slices.ContainsFunc(m.pool, func(t modelTransaction) bool { return t.from == sender && t.Nonce == nonce }) {
		nonce++
	}
	return nonce
}

func (m *Model) includePool(b *modelBlock) {
	for _, t := range m.pool {
		if t.Nonce != b.nonces[t.from] {
			continue
		}
		b.nonces[t.from]++
		b.transactions = append(b.transactions, object{"hash": t.hash, "from": t.from, "nonce": quantity(t.Nonce), "input": hexutil.Encode(t.Data)})
		b.coins.move(t.from, modelIssuer, big.NewInt(modelGas*modelPrice+m.L1Fee))
		b.coins.move(t.from, hexutil.Encode(t.To[:]), t.Value)
		to := ""
		amount := new(big.Int)
		if len(t.Data) > 0 {
			to = hexutil.Encode(t.Data[16:36])
			amount.SetBytes(t.Data[36:])
		}
		m.execute(b, t.hash, t.from, to, amount)
	}
	m.pool = nil
}

// execute adds a transaction that transfers tokens, or none, to a block.
func (m *Model) execute(b *modelBlock, hash, from, to string, amount *big.Int) {
	first := len(b.logs)
	fee := new(big.Int).Mul(amount, big.NewInt(m.TokenFee))
	fee.Quo(fee, big.NewInt(10_000))
	b.transfer(hash, from, modelIssuer, fee)
	b.transfer(hash, from, to, new(big.Int).Sub(amount, fee))
	r := object{
		"transactionHash": hash, "blockHash": b.hash, "blockNumber": quantity(b.number), "status": "0x1",
		"gasUsed": quantity(modelGas), "effectiveGasPrice": quantity(modelPrice),
		"logs": slices.Clone(b.logs[first:]),
	}
	if m.L1Fee > 0 {
		r["l1Fee"] = quantity(m.L1Fee)
	}
	b.receipts = append(b.receipts, r)
}

func (b *modelBlock) transfer(hash, from, to string, amount *big.Int) {
	if amount.Sign() == 0 {
		return
	}
	b.tokens.move(from, to, amount)
	b.logs = append(b.logs, object{
		"address":         ModelToken,
		"topics":          []string{transferTopic, wordOf(number(from)), wordOf(number(to))},
		"data":            wordOf(amount),
		"transactionHash": hash,
		"blockHash":       b.hash,
		"blockNumber":     quantity(b.number),
		"logIndex":        quantity(len(b.logs)),
	})
}
