package money

import "strings"

// IsRoutingNumber reports whether a text can be the routing number of a bank in the US: nine digits, not all zero,
// whose sum under the weights 3, 7, 1 is a multiple of ten.
func IsRoutingNumber(text string) bool {
	if len(text) != 9 || strings.Trim(text, "0123456789") != "" {
		return false
	}
	weights := [...]int{3, 7, 1}
	sum := 0
	for i := range len(text) {
		sum += int(text[i]-'0') * weights[i%len(weights)]
	}
	return sum > 0 && sum%10 == 0
}
