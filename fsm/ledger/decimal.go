package ledger

import (
	"fmt"
	"strconv"
	"strings"
)

// Decimals is how many digits of a currency stand behind the point (ISO 4217).
func Decimals(currency string) int {
	switch currency {
	case "BIF", "CLP", "DJF", "GNF", "ISK", "JPY", "KMF", "KRW", "PYG", "RWF", "UGX", "VND", "VUV", "XAF", "XOF", "XPF":
		return 0
	case "BHD", "IQD", "JOD", "KWD", "LYD", "OMR", "TND":
		return 3
	case "TRX", "USDC", "USDT":
		return 6
	case "BTC":
		return 8
	case "ETH": // in gwei
		return 9
	}
	return 2
}

// ParseDecimal reads a number without a sign as units of its last decimal: "12.5" with
// two is 1250. It never rounds; false is for that, and for more than MaxAmount.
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
