package ledgerchain

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"hash"
	"slices"
)

// Balance is one account's sum in one currency, in minor units, as a balances tree commits to it.
type Balance struct {
	Account  string
	Amount   int64
	Currency string
}

// AppendLine appends the canonical line of the balance, without a newline.
func (b Balance) AppendLine(dst []byte) []byte {
	dst = AppendString(append(dst, `{"account":`...), b.Account)
	dst = AppendInt(append(dst, `,"amount":`...), b.Amount)
	dst = AppendString(append(dst, `,"currency":`...), b.Currency)
	return append(dst, '}')
}

// Leaf returns the balance's leaf: keyed, so that nobody can try out accounts and amounts against a proof.
func (b Balance) Leaf(sealKey *[32]byte) Hash {
	return b.leaf(hmac.New(sha256.New, sealKey[:]), nil)
}

func (b Balance) leaf(keyed hash.Hash, room []byte) Hash {
	message := append(append(room, b.Currency...), 0)
	keyed.Reset()
	keyed.Write(append(message, b.Account...))
	blind := keyed.Sum(room)[:BlindSize]
	return Leaf(b.AppendLine(blind))
}

// SortBalances puts balances in the order of their tree: by currency, then account.
func SortBalances(balances []Balance) {
	slices.SortFunc(balances, func(a, b Balance) int {
		return cmp.Or(cmp.Compare(a.Currency, b.Currency), cmp.Compare(a.Account, b.Account))
	})
}

// BalancesRoot returns the root over sorted balances.
func BalancesRoot(balances []Balance, sealKey *[32]byte) Hash {
	var tree Tree
	keyed := hmac.New(sha256.New, sealKey[:])
	room := make([]byte, 0, 256)
	for _, b := range balances {
		tree.Append(b.leaf(keyed, room))
	}
	return tree.Root()
}
