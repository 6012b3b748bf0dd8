package book

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"sort"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/store"
)

// The closing balances of a period are the leaves of a Merkle tree, ordered by account name. The leaves are not stored,
// because they can be computed from the account lines at any time. Only the root of each block of leaves is stored, so
// a proof recomputes one block.

// blockLeaves is a power of two, so that each block is a subtree.
const blockLeaves = 256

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
		hashes = append(hashes, b.Leaf(p.salt(name)))
		if uint64(len(hashes)) == limit {
			break
		}
	}
	return balances, hashes
}

func (p *Period) salt(name string) []byte {
	keyed := hmac.New(sha256.New, []byte(p.Key))
	keyed.Write([]byte(name))
	return keyed.Sum(nil)[:ledgerchain.BlindSize]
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
	proof = ledgerchain.BalanceProof{ClosingBalance: balances[at], Salt: hex.EncodeToString(p.salt(name)), Index: uint64(number*blockLeaves + at), Path: []string{}}
	for _, hash := range append(ledgerchain.PathIn(hashes, at), ledgerchain.PathIn(rootsOf(all), number)...) {
		proof.Path = append(proof.Path, hash.String())
	}
	return proof, true
}

// checkClosedPeriods recomputes every closing from the current account lines, so it also detects a
// posting into a closed period.
func checkClosedPeriods(v *store.View) error {
	for _, p := range periods.Scan(v, store.All{}, nil) {
		all, first := p.blocks(v), ""
		for _, b := range all {
			balances, hashes := p.leaves(v, first, blockLeaves)
			if uint64(len(hashes)) != b.Leaves || ledgerchain.RootOf(hashes) != b.Root {
				return fmt.Errorf("the balances of %s through %s have changed since the closing, from %s on", p.Ledger, p.Through, b.First)
			}
			first = ledger.NameAfter(balances[len(balances)-1].Account)
		}
		if p.Height == 0 {
			continue
		}
		f := ledger.FactAt(v, min(p.Height, ledger.Size(v))-1)
		root := ledgerchain.RootOf(rootsOf(all))
		rootsAgree := root == p.Root && f.PrivateText("root") == root.String()
		if !rootsAgree || ledger.LockOf(v, p.Ledger).Through < p.Through {
			return fmt.Errorf("the closing of %s through %s is not that of entry %d, or its days are not locked", p.Ledger, p.Through, p.Height-1)
		}
	}
	return nil
}
