package payment

import (
	"fmt"
	"iter"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/store"
)

// A reference is a creditor reference (ISO 11649): "RF", two check digits and nine
// digits. Banks check it when it is typed, so money with a typing error in it does
// not leave.
const (
	referenceMark   = "RF"
	referenceDigits = 9
)

// referenceOf writes a number of nine digits with its check digits: the remainder by
// 97 of the number, the mark as digits (27 and 15) and the check digits is one.
func referenceOf(number uint64) string {
	return fmt.Sprintf("%s%02d%0*d", referenceMark, 98-(number*1_000_000+271_500)%97, referenceDigits, number)
}

// DrawReference draws a reference, which somebody may have already.
func DrawReference(ctx *fsm.Context) string { return referenceOf(ctx.Draw(1_000_000_000)) }

// newReference draws a reference that nobody has.
func newReference(ctx *fsm.Context) string {
	for {
		reference := DrawReference(ctx)
		if _, taken := byReference.Get(ctx, store.Text(reference)); !taken && !standings.Has(ctx, store.Text(reference)) {
			return reference
		}
	}
}

// FindReference returns the first reference in what a payer has written, however it
// is spaced.
func FindReference(text string) (reference string, found bool) {
	for reference := range References(text) {
		return reference, true
	}
	return "", false
}

// References visits all references in what a payer has written, in their order.
func References(text string) iter.Seq[string] {
	text = strings.Map(func(letter rune) rune {
		if letter >= '0' && letter <= '9' || letter >= 'A' && letter <= 'Z' {
			return letter
		}
		return -1
	}, strings.ToUpper(text))
	return func(yield func(string) bool) {
		for _, rest := range strings.Split(text, referenceMark)[1:] {
			if len(rest) < 2+referenceDigits {
				continue
			}
			number, err := strconv.ParseUint(rest[2:2+referenceDigits], 10, 64)
			valid := err == nil && referenceOf(number) == referenceMark+rest[:2+referenceDigits]
			if valid && !yield(referenceOf(number)) {
				return
			}
		}
	}
}
