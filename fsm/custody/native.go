package custody

import (
	"cmp"
	"math/big"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
)

// Native is an exact amount in the smallest unit of a coin or token: decimal digits without
// leading zeros. Zero is the empty text, so equal amounts are equal texts.
type Native string

// TokenDecimals is how many decimals of a hot wallet's token the ledger keeps.
const TokenDecimals = money.TokenDecimals

// What chains count in: 256 bits.
const (
	maxBits   = 256
	maxDigits = 78
)

// NativeOf returns a number as an amount. Below zero it is zero.
func NativeOf(n *big.Int) Native {
	if n.Sign() <= 0 {
		return ""
	}
	return Native(n.String())
}

// ParseNative reads digits with an optional point as units of the last of so many decimals.
// It never rounds: false is for that, for any other form, and for more than 256 bits.
func ParseNative(text string, decimals int) (Native, bool) {
	whole, fraction, pointed := strings.Cut(text, ".")
	if !isDigits(whole) || pointed && !isDigits(fraction) {
		return "", false
	}
	if fraction = strings.TrimRight(fraction, "0"); len(fraction) > decimals {
		return "", false
	}
	n := Native(strings.TrimLeft(whole+fraction+strings.Repeat("0", decimals-len(fraction)), "0"))
	if !n.Valid() {
		return "", false
	}
	return n, true
}

func isDigits(text string) bool { return text != "" && strings.Trim(text, "0123456789") == "" }

// Valid tells that it has the one form of its amount, and at most 256 bits.
func (n Native) Valid() bool {
	return n == "" || len(n) <= maxDigits && n[0] != '0' && isDigits(string(n)) && n.Big().BitLen() <= maxBits
}

// Big returns it as a new number.
func (n Native) Big() *big.Int {
	if number, ok := new(big.Int).SetString(string(n), 10); ok {
		return number
	}
	return new(big.Int)
}

func (n Native) String() string { return cmp.Or(string(n), "0") }

// Compare returns -1, 0 or 1 as it is less than, equal to or more than another.
func (n Native) Compare(other Native) int {
	return cmp.Or(cmp.Compare(len(n), len(other)), cmp.Compare(n, other))
}

// Plus adds.
func (n Native) Plus(other Native) Native { return NativeOf(new(big.Int).Add(n.Big(), other.Big())) }

// Minus subtracts, down to zero.
func (n Native) Minus(other Native) Native { return NativeOf(new(big.Int).Sub(n.Big(), other.Big())) }

// Format writes it in whole coins or tokens, without zeros at the end: "1.5", "50".
func (n Native) Format(decimals int) string {
	digits := strings.Repeat("0", max(decimals+1-len(n), 0)) + string(n)
	point := len(digits) - decimals
	return strings.TrimSuffix(digits[:point]+"."+strings.TrimRight(digits[point:], "0"), ".")
}

// Ledger converts it from the chain's decimals to those that the ledger keeps. Money out is
// rounded up, money in down; false is for more than ledger.MaxAmount.
func (n Native) Ledger(decimals, kept int, rounding ledger.Rounding) (ledger.Amount, bool) {
	units, rest := new(big.Int).QuoRem(new(big.Int).Mul(n.Big(), tenTo(kept)), tenTo(decimals), new(big.Int))
	if rounding == ledger.Up && rest.Sign() > 0 {
		units.Add(units, big.NewInt(1))
	}
	if units.Sign() < 0 || units.Cmp(big.NewInt(int64(ledger.MaxAmount))) > 0 {
		return 0, false
	}
	return ledger.Amount(units.Int64()), true
}

func tenTo(power int) *big.Int {
	return new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(power)), nil)
}
