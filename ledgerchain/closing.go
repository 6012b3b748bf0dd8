package ledgerchain

import (
	"crypto/hmac"
	"crypto/sha256"
	"math/bits"
	"strconv"
)

// KindClosing is the kind of the entry that commits to the closing balances of one ledger. Its module is "audit", and its
// private fields are ledger, through, accounts and root.
const KindClosing = "period-close"

// ClosingBalance is the balance of one account at the close of a period. It is one leaf in the Merkle tree of that closing.
type ClosingBalance struct {
	Ledger   string `json:"ledger"`
	Account  string `json:"account"`
	Currency string `json:"currency"`
	Through  string `json:"through"`
	Balance  int64  `json:"balance"` // in minor units, on the side on which the account grows
	Decimals int    `json:"decimals"`
}

// Leaf returns the Merkle leaf hash of the salt followed by the balance as JSON. The salt keeps anyone who sees only the
// hash from testing guesses of account names and amounts against it.
func (b *ClosingBalance) Leaf(salt []byte) Hash {
	line := AppendString(append(append(make([]byte, 0, 256), salt...), `{"account":`...), b.Account)
	line = strconv.AppendInt(append(line, `,"balance":`...), b.Balance, 10)
	line = AppendString(append(line, `,"currency":`...), b.Currency)
	line = strconv.AppendInt(append(line, `,"decimals":`...), int64(b.Decimals), 10)
	line = AppendString(append(line, `,"ledger":`...), b.Ledger)
	line = AppendString(append(line, `,"through":`...), b.Through)
	return Leaf(append(line, '}'))
}

// ClosingSalts returns a function that derives an account's salt from its name and the closing's key. The function is not
// safe for concurrent use.
func ClosingSalts(key string) func(account string) []byte {
	keyed := hmac.New(sha256.New, []byte(key))
	return func(account string) []byte {
		keyed.Reset()
		keyed.Write([]byte(account))
		return keyed.Sum(nil)[:BlindSize]
	}
}

// BalanceProof proves one closing balance to anyone who has the log's verification policy. None of its fields can be trusted
// until the proof has been verified.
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

// PathIn returns the audit path of hashes[index] in the Merkle tree over hashes, beginning with the leaf's sibling.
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
