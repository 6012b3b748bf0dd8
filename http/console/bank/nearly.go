package bank

import (
	"regexp"
	"slices"
	"strings"
)

// writtenNumber is digits as people group them, with the letters that they mistake for digits.
var writtenNumber = regexp.MustCompile(`[0-9](?:[ ./-]?[0-9OIL])*`)

var asDigits = strings.NewReplacer("O", "0", "I", "1", "L", "1", " ", "", ".", "", "/", "", "-", "")

// maxNumbers bounds the numbers of one text that nearNumbers varies.
const maxNumbers = 8

// nearNumbers returns the numbers of a length that a payer may have meant by a text. A number may
// have one digit wrong, missing or too many, or two neighbours swapped. Of a longer one, such as an
// IBAN or a reference with a date behind it, both ends are tried.
func nearNumbers(text string, length int) (numbers []string) {
	var written []string
	for _, found := range writtenNumber.FindAllString(strings.ToUpper(text), -1) {
		digits := asDigits.Replace(found)
		if len(digits) >= length-1 && len(digits) <= length+1 {
			written = append(written, digits)
		}
		if len(digits) > length {
			written = append(written, digits[:length], digits[len(digits)-length:])
		}
	}
	for _, digits := range written[:min(len(written), maxNumbers)] {
		numbers = append(numbers, withOneSlip(digits, length)...)
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// withOneSlip returns the numbers of a length that are at most one typing error away from digits.
func withOneSlip(digits string, length int) (numbers []string) {
	for at := range len(digits) + 1 {
		head, tail := digits[:at], digits[at:]
		for _, digit := range "0123456789" {
			numbers = append(numbers, head+string(digit)+tail)
			if tail != "" {
				numbers = append(numbers, head+string(digit)+tail[1:])
			}
		}
		if tail != "" {
			numbers = append(numbers, head+tail[1:])
		}
		if len(tail) > 1 {
			numbers = append(numbers, head+tail[1:2]+tail[:1]+tail[2:])
		}
	}
	return slices.DeleteFunc(numbers, func(number string) bool { return len(number) != length })
}
