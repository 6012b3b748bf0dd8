package offline

import (
	"cmp"
	"slices"

	"coffer/fsm/ledger"
	"coffer/ledgerchain"
)

// exportedLines holds the statement lines of an export's transactions, by the height of the transaction.
type exportedLines map[uint64][]ledgerchain.BankLine

// learn takes the next entry. It keeps only the lines of the wanted transactions, which must be in the order of booking.
func (all exportedLines) learn(f *ledger.Fact, wanted []ledger.Position) {
	if f.Kind != ledgerchain.KindBankLines || f.Module != ledger.AuditModule {
		return
	}
	lines, _ := ledgerchain.ParseBankLines(f.Private) // The verification has refused a malformed list.
	for _, l := range lines {
		height := l.Index + 1
		_, isWanted := slices.BinarySearchFunc(wanted, height, func(at ledger.Position, h uint64) int { return cmp.Compare(at.Height, h) })
		if !isWanted {
			continue
		}
		all[height] = slices.DeleteFunc(all[height], func(earlier ledgerchain.BankLine) bool { return earlier.Reference == l.Reference })
		if !l.IsUndone {
			all[height] = append(all[height], l)
		}
	}
}
