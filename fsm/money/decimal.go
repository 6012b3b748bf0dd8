package money

import (
	"fmt"
	"strconv"
	"strings"
)

// ParseDecimal reads a number without a sign as units of its last decimal: "12.5" with
// two is 1250. It never rounds; false is for that, and for more than 53 bits, the ledger's largest amount.
func ParseDecimal(text string, decimals int) (units int64, ok bool) {
	whole, fraction, _ := strings.Cut(text, ".")
	fraction = strings.TrimRight(fraction, "0")
	if whole == "" || len(fraction) > decimals {
		return 0, false
	}
	n, err := strconv.ParseUint(whole+fraction+strings.Repeat("0", decimals-len(fraction)), 10, 53)
	return int64(n), err == nil
}

// FormatDecimal writes units that are not negative, with all their decimals.
func FormatDecimal(units int64, decimals int) string {
	digits := fmt.Sprintf("%0*d", decimals+1, units)
	point := len(digits) - decimals
	return strings.TrimSuffix(digits[:point]+"."+digits[point:], ".")
}

// Format writes minor units with all decimals of their currency, such as "-1250.50".
func Format[U ~int64](units U, currency string) string {
	if units < 0 {
		return "-" + FormatDecimal(-int64(units), Decimals(currency))
	}
	return FormatDecimal(int64(units), Decimals(currency))
}

// Text is an amount for people, with its thousands apart and its currency, such as "1,250.50 EUR".
func Text[U ~int64](units U, currency string) string {
	return strings.TrimSpace(Grouped(Format(units, currency)) + " " + currency)
}

// Grouped sets commas between the thousands of a decimal.
func Grouped(decimal string) string {
	whole, _, _ := strings.Cut(decimal, ".")
	first := len(whole) - len(strings.TrimPrefix(whole, "-"))
	for at := len(whole) - 3; at > first; at -= 3 {
		decimal = decimal[:at] + "," + decimal[at:]
	}
	return decimal
}
