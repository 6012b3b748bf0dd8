package admin

import (
	"slices"
	"strings"

	"coffer/fsm/payment"
	"coffer/store"
)

// Nodes that were rolled back use the numbers of batches again. So two files of one number may have different payouts.

// contentOf identifies the payouts of a file, in whichever format it is.
func contentOf(file *payment.Sent) string {
	var starts []string
	for _, digits := range file.Payouts {
		starts = append(starts, digits[:payment.ACHDigits])
	}
	slices.Sort(starts)
	return strings.Join(starts, " ")
}

// isOfOtherHistory reports whether the books have made a batch of a file's number, and that batch lacks a payout of the file.
func isOfOtherHistory(v *store.View, tenant string, file *payment.Sent) bool {
	b, known := payment.BatchOf(v, tenant, file.Number)
	return known && !b.Forgotten && slices.ContainsFunc(file.Payouts, func(digits string) bool {
		p, _ := payment.PayoutByDigits(v, tenant, digits)
		return p.Out.Batch != b.Number
	})
}

// reusedNumbers lists the numbers under which the bank has had different files. The files must be in the order of their numbers.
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

// renumber gives each file of another history a number of its own, and the same one if the file is entered again.
// The numbers lie just below the first that an export takes after the restore. Without that, the next export would
// take the number under which the file's lost payouts are recorded, and would have them in its file.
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
