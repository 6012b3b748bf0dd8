package book

import (
	"encoding/hex"
	"slices"
	"sort"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
	"coffer/store"
)

// The closing balances of a period are the leaves of a Merkle tree, ordered by account name. The leaves are not stored,
// because they can be computed from the account lines at any time. Only the root of each block of leaves is stored, so
// a proof recomputes one block.

const blockLeaves = rules.BlockLeaves

type block struct {
	Ledger  string           `cbor:"1,keyasint"`
	Through ledger.Day       `cbor:"2,keyasint"`
	First   string           `cbor:"3,keyasint"` // name of its first account
	Leaves  uint64           `cbor:"4,keyasint"`
	Root    ledgerchain.Hash `cbor:"5,keyasint"`
}

var blocks = store.NewTable("book.balance_blocks", func(b *block) store.Pair[periodKey, store.Text] {
	return store.PairOf(store.PairOf(store.Text(b.Ledger), store.Uint64(b.Through)), store.Text(b.First))
}).Since(2)

func (p *Period) blocks(r store.Reader) (all []block) {
	for _, b := range blocks.Scan(r, p.key(), nil) {
		all = append(all, b)
	}
	return all
}

func rootsOf(all []block) []ledgerchain.Hash {
	roots := make([]ledgerchain.Hash, len(all))
	for i := range all {
		roots[i] = all[i].Root
	}
	return roots
}

// leaves returns up to limit closing balances and their hashes, starting at the account name first.
func (p *Period) leaves(r store.Reader, first string, limit uint64) (balances []ledgerchain.ClosingBalance, hashes []ledgerchain.Hash) {
	b := ledgerchain.ClosingBalance{Ledger: p.Ledger, Through: p.Through.String()}
	saltOf := ledgerchain.ClosingSalts(p.Key)
	for name, a := range ledger.Chart(r, p.Ledger, first) {
		if a.Closings >= p.Number {
			continue // The account was opened after the closing.
		}
		if a.Currency != b.Currency {
			b.Decimals, _ = Decimals(r, p.Ledger, a.Currency)
		}
		debits, credits := a.Through(r, p.Through)
		b.Account = name
		b.Currency = a.Currency
		b.Balance = int64(a.Signed(credits - debits))
		balances = append(balances, b)
		hashes = append(hashes, b.Leaf(saltOf(name)))
		if uint64(len(hashes)) == limit {
			break
		}
	}
	return balances, hashes
}

// addBlock hashes the next block of balances, and reports whether more may follow.
func (p *Period) addBlock(ctx *fsm.Context) bool {
	balances, hashes := p.leaves(ctx, ledger.NameAfter(p.Last), blockLeaves)
	if count := len(hashes); count > 0 {
		blocks.Put(ctx, block{p.Ledger, p.Through, balances[0].Account, uint64(count), ledgerchain.RootOf(hashes)})
		p.Accounts += uint64(count)
		p.Last = balances[count-1].Account
	}
	return len(hashes) == blockLeaves
}

// Prove returns the proof of an account's closing balance, without the receipt. The period must already have its root.
// An account that was opened after the closing has no proof.
func (p *Period) Prove(r store.Reader, name string) (proof ledgerchain.BalanceProof, ok bool) {
	all := p.blocks(r)
	number := sort.Search(len(all), func(i int) bool { return all[i].First > name }) - 1
	if number < 0 {
		return proof, false
	}
	balances, hashes := p.leaves(r, all[number].First, all[number].Leaves)
	at := slices.IndexFunc(balances, func(b ledgerchain.ClosingBalance) bool { return b.Account == name })
	if at < 0 {
		return proof, false
	}
	proof = ledgerchain.BalanceProof{ClosingBalance: balances[at], Salt: hex.EncodeToString(ledgerchain.ClosingSalts(p.Key)(name)), Index: uint64(number*blockLeaves + at), Path: []string{}}
	for _, hash := range append(ledgerchain.PathIn(hashes, at), ledgerchain.PathIn(rootsOf(all), number)...) {
		proof.Path = append(proof.Path, hash.String())
	}
	return proof, true
}
