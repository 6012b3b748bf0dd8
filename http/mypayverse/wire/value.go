package wire

import (
	"encoding/json/v2"
	"regexp"
	"strconv"
	"strings"

	"coffer/fsm/custody/address"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/api"
	"coffer/http/api/binding"
)

// Address is one on an EVM chain, in lower case.
type Address string

// UnmarshalText takes mixed case only if it passes EIP-55. An empty text is no address.
func (a *Address) UnmarshalText(text []byte) error {
	if _, err := address.Parse(address.Ethereum, string(text)); err != nil && len(text) > 0 {
		return binding.Reason("must be an address")
	}
	*a = Address(strings.ToLower(string(text)))
	return nil
}

// number has an exponent because JavaScript writes small and large amounts so.
var number = regexp.MustCompile(`^(\d{1,100})(?:\.(\d{1,100}))?(?:[eE]([+-]?\d{1,2}))?$`)

// Tokens reads a JSON number or text digit by digit. It returns plain digits with a point
// where needed, such as "0.5", and nothing for what is missing, null or empty.
func Tokens(field string, value api.JSON) (hotwallet.Tokens, error) {
	text := string(value)
	if text == "" || text == "null" || text == `""` {
		return "", nil
	}
	var parts []string
	if text[0] != '"' || json.Unmarshal(value, &text) == nil {
		parts = number.FindStringSubmatch(text)
	}
	if parts == nil {
		return "", api.Invalid(field, "must be a number of tokens")
	}
	exponent, _ := strconv.Atoi(parts[3]) // none is 0
	zeros := strings.Repeat("0", max(exponent, -exponent))
	digits, point := zeros+parts[1]+parts[2]+zeros, len(zeros)+len(parts[1])+exponent
	whole := strings.TrimLeft(digits[:point-1], "0") + digits[point-1:point]
	return hotwallet.Tokens(strings.TrimSuffix(whole+"."+strings.TrimRight(digits[point:], "0"), ".")), nil
}
