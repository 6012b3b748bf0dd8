package rules

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"

	"coffer/ledgerchain"
)

// Seal is an entry that commits to all balances.
type Seal struct {
	ledgerchain.Seal
	Index uint64
	Time  int64
	// IsDerived says that the entries before it give its balances.
	IsDerived bool
	// IsCompared says that it is derived, or that the stated balances less the later entries give its own.
	IsCompared bool

	// The other members are empty in a seal from before version 5. Hashes are in hexadecimal.
	Owners       string // see OwnersHash
	AuditRecords uint64
	AuditHash    string // of the last of those records
}

// TableHash returns the hash of a table's rows in the payload of a seal, in hexadecimal. It is empty if there is none.
func TableHash(payload []byte, table string) string {
	return string(unquote(member(member(member(payload, "private"), "tables"), table)))
}

func (b *Books) seal(e *Entry) *Fault {
	parsed, err := ledgerchain.ParseSeal(e.Payload)
	overlaps := len(b.Seals) > 0 && parsed.Size <= b.Seals[len(b.Seals)-1].Index
	if err != nil || parsed.Size > e.Index || overlaps || len(e.Legs) > 0 {
		return broken("malformed_seal", "a seal with the hash of the balances after earlier entries", "something else")
	}
	records, _ := e.privateNumber("auditRecords")
	b.Seals = append(b.Seals, Seal{
		Seal: parsed, Index: e.Index, Time: e.Time, IsDerived: b.IsComplete() || b.given.From == 0 && parsed.Size <= b.firstLost,
		Owners: string(e.privateText("owners")), AuditRecords: uint64(records), AuditHash: string(e.privateText("auditHash")),
	})
	s := &b.Seals[len(b.Seals)-1]
	if !s.IsDerived {
		return nil
	}
	amounts := make([]int64, len(b.Accounts))
	for i, a := range b.Accounts {
		amounts[i] = a.Credits - a.Debits
	}
	return b.compareSeal(s, amounts, e.Index)
}

// checkLaterSeals goes back from the stated balances to the seals behind the last entry whose legs are unknown.
func (b *Books) checkLaterSeals() *Fault {
	amounts := make([]int64, len(b.Accounts))
	for i, a := range b.Accounts {
		amounts[i] = a.Stated
	}
	size := b.size
	for i, s := range slices.Backward(b.Seals) {
		if s.IsDerived || s.Size < b.lostBelow {
			break
		}
		if wrong := b.compareSeal(&b.Seals[i], amounts, size); wrong != nil {
			return wrong.at(s.Index)
		}
		size = s.Size
	}
	return nil
}

// compareSeal takes the balances after so many entries, by account number, and leaves those of the seal in their place.
func (b *Books) compareSeal(s *Seal, amounts []int64, size uint64) *Fault {
	if wrong := b.takeBack(amounts, s.Size, size); wrong != nil {
		return wrong
	}
	var held []*Account
	for _, a := range b.inSealOrder() {
		if amounts[a.Number] != 0 {
			held = append(held, a)
		}
	}
	root := BalancesRoot(b.given.Cores, len(held), &b.given.SealKey, func(i int) ledgerchain.Balance {
		return ledgerchain.Balance{Account: held[i].ID, Currency: held[i].Currency, Amount: amounts[held[i].Number]}
	})
	if uint64(len(held)) != s.Balances || root != s.Root {
		return broken("balances_root_mismatch", describeTree(s.Balances, s.Root), describeTree(uint64(len(held)), root))
	}
	if s.Owners != "" && OwnersHash(held).String() != s.Owners {
		return broken("owners_mismatch", "the ledgers, names, types and owners that the accounts had at this seal", "others")
	}
	for _, a := range held {
		a.isSealed = a.isSealed || s.Owners != ""
	}
	s.IsCompared = true
	return nil
}

func (b *Books) takeBack(amounts []int64, from, to uint64) (wrong *Fault) {
	b.given.Reread(from, to, func(e *Entry) {
		for _, leg := range e.Legs {
			a := b.account(leg.ID, leg.Currency)
			if a.Number >= len(amounts) {
				wrong = unknownAccount(a)
				return
			}
			wrong = cmp.Or(wrong, add(&amounts[a.Number], -leg.Net))
		}
	})
	return wrong
}

func (b *Books) inSealOrder() []*Account {
	b.sorted = append(b.sorted, b.Accounts[len(b.sorted):]...)
	SortForSeal(b.sorted)
	return b.sorted
}

// SortForSeal puts accounts in the order of a seal's leaves: by currency, and then by id.
func SortForSeal(accounts []*Account) {
	slices.SortFunc(accounts, func(x, y *Account) int {
		return cmp.Or(cmp.Compare(x.Currency, y.Currency), cmp.Compare(x.ID, y.ID))
	})
}

// OwnersHash commits to the ledger, name, type and owner of the accounts that have a balance at a seal, in the
// order of its leaves. None of these ever changes, so every later verification can recompute it.
func OwnersHash(accounts []*Account) ledgerchain.Hash {
	hash := sha256.New()
	var line []byte
	for _, a := range accounts {
		line = a.appendOwner(line[:0])
		hash.Write(line)
	}
	return ledgerchain.Hash(hash.Sum(nil))
}

// BalancesRoot is ledgerchain.BalancesRoot on several cores.
func BalancesRoot(cores, count int, key *[32]byte, balance func(int) ledgerchain.Balance) ledgerchain.Hash {
	return ledgerchain.RootOf(blockRoots(cores, count, func(from, to int) ledgerchain.Hash {
		block := make([]ledgerchain.Balance, 0, BlockLeaves)
		for i := from; i < to; i++ {
			block = append(block, balance(i))
		}
		return ledgerchain.BalancesRoot(block, key)
	}))
}

func describeTree(size uint64, root ledgerchain.Hash) string {
	return fmt.Sprintf("size %d with root %s", size, root)
}
