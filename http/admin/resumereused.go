package admin

import (
	"slices"
	"strings"

	"coffer/fsm/payment"
	"coffer/store"
)

// Nodes that were rolled back to an earlier state use batch numbers again. So two files with the same number may have different
// payouts.

// contentOf returns a key that identifies the set of payouts in a file. The key is the same for every file format, because it
// uses only the prefix of each id that all formats carry.
func contentOf(file *payment.Sent) string {
	var starts []string
	for _, digits := range file.Payouts {
		starts = append(starts, digits[:payment.ACHDigits])
	}
	slices.Sort(starts)
	return strings.Join(starts, " ")
}

// isOfOtherHistory reports whether a file was made in a history that has been rolled back. That is so if the state has made a
// batch with the file's number, and that batch lacks one of the file's payouts.
func isOfOtherHistory(v *store.View, tenant string, file *payment.Sent) bool {
	b, known := payment.BatchOf(v, tenant, file.Number)
	return known && !b.Forgotten && slices.ContainsFunc(file.Payouts, func(digits string) bool {
		p, _ := payment.PayoutByDigits(v, tenant, digits)
		return p.Out.Batch != b.Number
	})
}

// reusedNumbers returns the batch numbers that were used for more than one set of payouts. The files must be sorted by number.
func reusedNumbers(v *store.View, command payment.Resume) (numbers []uint64) {
	for i := range command.Sent {
		file := &command.Sent[i]
		hasTwin := i > 0 && command.Sent[i-1].Number == file.Number && contentOf(&command.Sent[i-1]) != contentOf(file)
		if hasTwin || isOfOtherHistory(v, command.Tenant, file) {
			numbers = append(numbers, file.Number)
		}
	}
	return slices.Compact(numbers)
}

// renumber gives an unused batch number to each file for which isOfOtherHistory is true. A file that is entered again gets the
// same number as before. The new numbers lie just below the first number that an export uses after the restore. Without
// renumbering, the next export would take the number under which the file's lost payouts are recorded, and would include them
// in its own file.
func renumber(v *store.View, command *payment.Resume) {
	given := map[uint64]string{}
	for i := range command.Sent {
		file := &command.Sent[i]
		if !isOfOtherHistory(v, command.Tenant, file) {
			continue
		}
		content := contentOf(file)
		isFree := func(number uint64) bool {
			b, known := payment.BatchOf(v, command.Tenant, number)
			isSameFile := b.Forgotten && b.Message == file.Message && b.InFile == int64(len(file.Payouts))
			return (!known || isSameFile) && (given[number] == "" || given[number] == content)
		}
		number := payment.RestoreOf(v, command.Tenant).FirstNumber() - 1
		for !isFree(number) {
			number--
		}
		given[number] = content
		file.Number = number
	}
}
