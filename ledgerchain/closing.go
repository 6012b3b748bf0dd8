package ledgerchain

import (
	"crypto/hmac"
	"crypto/sha256"
	"math/bits"
	"strconv"
)

// KindClosing is the kind of the entry that commits to the closing balances of one ledger. Its module
// is "audit", and its private members are ledger, through, accounts and root.
const KindClosing = "period-close"

// ClosingBalance is what one leaf of a closing says.
type ClosingBalance struct {
	Ledger   string `json:"ledger"`
	Account  string `json:"account"`
	Currency string `json:"currency"`
	Through  string `json:"through"`
	Balance  int64  `json:"balance"` // in minor units, on the side on which the account grows
	Decimals int    `json:"decimals"`
}

// Leaf hashes the balance behind its salt, without which nobody can try out names and amounts against it.
func (b *ClosingBalance) Leaf(salt []byte) Hash {
	line := AppendString(append(append(make([]byte, 0, 256), salt...), `{"account":`...), b.Account)
	line = strconv.AppendInt(append(line, `,"balance":`...), b.Balance, 10)
	line = AppendString(append(line, `,"currency":`...), b.Currency)
	line = strconv.AppendInt(append(line, `,"decimals":`...), int64(b.Decimals), 10)
	line = AppendString(append(line, `,"ledger":`...), b.Ledger)
	line = AppendString(append(line, `,"through":`...), b.Through)
	return Leaf(append(line, '}'))
}

// ClosingSalts returns the salts of a closing's accounts by name, for one goroutine.
func ClosingSalts(key string) func(account string) []byte {
	keyed := hmac.New(sha256.New, []byte(key))
	return func(account string) []byte {
		keyed.Reset()
		keyed.Write([]byte(account))
		return keyed.Sum(nil)[:BlindSize]
	}
}

// BalanceProof proves one closing balance to whoever has the log's policy. Nothing in it may be
// believed before it is verified.
type BalanceProof struct {
	ClosingBalance
	Salt    string   `json:"salt"` // BlindSize bytes in hexadecimal
	Index   uint64   `json:"index"`
	Path    []string `json:"path"`    // hashes in hexadecimal, the leaf's sibling first
	Receipt string   `json:"receipt"` // of the closing's entry
}

// RootOf returns the root of the tree over some hashes.
func RootOf(hashes []Hash) Hash {
	var tree Tree
	for _, hash := range hashes {
		tree.Append(hash)
	}
	return tree.Root()
}

// PathIn returns the audit path of one of some hashes in the tree over them, its sibling first.
func PathIn(hashes []Hash, index int) []Hash {
	if len(hashes) < 2 {
		return nil
	}
	left := 1 << (bits.Len(uint(len(hashes)-1)) - 1)
	if index < left {
		return append(PathIn(hashes[:left], index), RootOf(hashes[left:]))
	}
	return append(PathIn(hashes[left:], index-left), RootOf(hashes[:left]))
}
