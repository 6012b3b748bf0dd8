package ledger

import (
	"fmt"

	"coffer/fsm"
	"coffer/ledgerchain"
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
func Balances(v *store.View) []ledgerchain.Balance { return balancesWithout(v, nil) }

func balancesWithout(v *store.View, moved map[store.ID]Amount) (list []ledgerchain.Balance) {
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		if amount := a.Balance() - moved[a.ID]; amount != 0 {
			list = append(list, ledgerchain.Balance{Account: string(a.ID), Amount: int64(amount), Currency: a.Currency})
		}
	}
	ledgerchain.SortBalances(list)
	return list
}

// SealOf computes the seal of a view under a random key. That is too slow for a command.
func SealOf(v *store.View, key [32]byte) Seal {
	balances := Balances(v)
	return Seal{Size: Size(v), Balances: uint64(len(balances)), Root: ledgerchain.BalancesRoot(balances, &key), Key: key}
}

// AppendSeal puts a seal on the chain, without its key. It must cover more than the latest one.
func AppendSeal(ctx *fsm.Context, s Seal) (Posted, error) {
	posted, err := Post(ctx, &Transaction{Module: AuditModule, Kind: ledgerchain.KindSeal, Public: []Member{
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

// BaseSeal returns the seal from which a replay starts: the first that covers all erased entries.
// There is none while nothing is erased.
func BaseSeal(r store.Reader) (base Seal, ok bool) {
	newest, erased := newestErased(r)
	for _, s := range seals.Scan(r, store.All{}, nil) {
		if !erased || s.Size <= newest {
			break
		}
		base, ok = s, true
	}
	return base, ok
}

// CheckLatestSeal compares the accounts with the latest seal and the entries since, which are never archived.
func CheckLatestSeal(v *store.View) error {
	if latest, sealed := LatestSeal(v); sealed {
		return latest.check(v)
	}
	return nil
}

// check takes all later postings back from the accounts, which must give what the seal's entry says.
func (s *Seal) check(v *store.View) error {
	moved := map[store.ID]Amount{}
	for index := s.Size; index < Size(v); index++ {
		for _, leg := range FactAt(v, index).Legs {
			moved[leg.Account] += leg.Net
		}
	}
	balances := balancesWithout(v, moved)
	found := ledgerchain.Seal{Size: s.Size, Balances: uint64(len(balances)), Root: ledgerchain.BalancesRoot(balances, &s.Key)}
	if sealed, err := ledgerchain.ParseSeal(ledgerchain.RowAt(v, s.Height-1).Payload()); err != nil || sealed != found {
		return fmt.Errorf("entry %d seals %+v, accounts and later postings give %+v", s.Height-1, sealed, found)
	}
	return nil
}
