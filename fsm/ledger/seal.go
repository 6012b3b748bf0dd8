package ledger

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
	"coffer/store"
)

// Seal closes a period: it commits to all balances after Size entries.
type Seal struct {
	Size     uint64           `cbor:"1,keyasint"`
	Balances uint64           `cbor:"2,keyasint"` // how many are not zero
	Root     ledgerchain.Hash `cbor:"3,keyasint"`
	Key      [32]byte         `cbor:"4,keyasint"`           // random; as confidential as the balances that it blinds
	Height   uint64           `cbor:"5,keyasint,omitempty"` // of its own entry
	At       store.Time       `cbor:"6,keyasint,omitempty"`
}

// seals stand newest first.
var seals = store.NewTable("ledger.seals", func(s *Seal) store.Uint64 { return store.Uint64(^s.Size) })

// Balances returns all balances but those of zero, by currency and account. It reads every account.
func Balances(v *store.View) (list []ledgerchain.Balance) {
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		if amount := a.Balance(); amount != 0 {
			list = append(list, ledgerchain.Balance{Account: string(a.ID), Amount: int64(amount), Currency: a.Currency})
		}
	}
	ledgerchain.SortBalances(list)
	return list
}

// SealOf computes the seal of a view under a random key, and the hash of who owns its balances. That is too slow for a command.
func SealOf(v *store.View, key [32]byte) (s Seal, owners ledgerchain.Hash) {
	held := slices.DeleteFunc(Stated(v).Accounts, func(a *rules.Account) bool { return a.Stated == 0 })
	rules.SortForSeal(held)
	root := rules.BalancesRoot(1, len(held), &key, func(i int) ledgerchain.Balance {
		return ledgerchain.Balance{Account: held[i].ID, Currency: held[i].Currency, Amount: held[i].Stated}
	})
	return Seal{Size: Size(v), Balances: uint64(len(held)), Root: root, Key: key}, rules.OwnersHash(held)
}

// AppendSeal puts a seal on the chain, without its key. It must cover more than the latest one.
func AppendSeal(ctx *fsm.Context, s Seal, private []Member) (Posted, error) {
	posted, err := Post(ctx, &Transaction{Module: AuditModule, Kind: ledgerchain.KindSeal, Private: private, Public: []Member{
		Number("size", int64(s.Size)), Number("balances", int64(s.Balances)), hashMember("root", s.Root),
	}})
	if err != nil {
		return Posted{}, err
	}
	s.Height, s.At = posted.Height, posted.At
	seals.Put(ctx, s)
	return posted, nil
}

// LatestSeal returns the seal that covers most.
func LatestSeal(r store.Reader) (Seal, bool) {
	for _, s := range seals.Scan(r, store.All{}, nil) {
		return s, true
	}
	return Seal{}, false
}

// compareSeals wants a row for each seal of the chain and no other, and the audit log that each of them names.
func (p *Replay) compareSeals() error {
	latest, _ := LatestSeal(p.View)
	for _, s := range p.Books.Seals {
		row, _ := seals.Get(p.View, store.Uint64(^s.Size))
		if row != (Seal{s.Size, s.Balances, s.Root, latest.Key, s.Index + 1, store.Time(s.Time)}) {
			return fmt.Errorf("entry %d is a seal (a summary entry of the hash chain), but differs from the stored record of that seal", s.Index)
		}
		if s.AuditHash != "" && ledgerchain.Hash(fsm.AuditHashAt(p.View, s.AuditRecords)).String() != s.AuditHash {
			return fmt.Errorf("entry %d holds the hash of %d records of the audit log, but those records have changed since", s.Index, s.AuditRecords)
		}
	}
	rows := 0
	for _, row := range seals.Scan(p.View, store.All{}, nil) {
		if p.Covers(row.Height) {
			rows++
		}
	}
	if rows != len(p.Books.Seals) {
		return fmt.Errorf("%d seals (summary entries) are recorded, but the hash chain has %d", rows, len(p.Books.Seals))
	}
	return nil
}
