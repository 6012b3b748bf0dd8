package eth

import (
	"bytes"
	"encoding/hex"
	"errors"
	"math/big"
	"strconv"
	"strings"
)

// errHex quotes nothing, because a node's answer may hold a key.
var errHex = errors.New("malformed hexadecimal value")

// Bytes is data of any length. In JSON it is 0x and two digits for each byte.
type Bytes []byte

// Uint64 is a quantity. In JSON it is 0x and its digits, without leading zeros.
type Uint64 uint64

// Big is a quantity of at most 256 bits that is only read from JSON.
type Big big.Int

// Hash names a block, a transaction or a topic.
type Hash [32]byte

// Address names an account or a contract.
type Address [20]byte

// Hex writes 0x and the bytes in lower case.
func Hex(data []byte) string { return "0x" + hex.EncodeToString(data) }

// FromHex reads text that is known to be hexadecimal, with or without 0x. It stops at a wrong digit.
func FromHex(text string) []byte {
	digits, _ := cutPrefix(text)
	if len(digits)%2 != 0 {
		digits = "0" + digits
	}
	data, _ := hex.DecodeString(digits)
	return data
}

// LeftPadBytes puts zeros before data until it has the size. Longer data keeps its length.
func LeftPadBytes(data []byte, size int) []byte {
	return append(make([]byte, max(size-len(data), 0)), data...)
}

// BytesToAddress returns the last 20 bytes, with zeros before them if there are fewer.
func BytesToAddress(data []byte) Address { return Address(last(data, len(Address{}))) }

// HexToAddress reads an address as FromHex and BytesToAddress do. It checks nothing.
func HexToAddress(text string) Address { return BytesToAddress(FromHex(text)) }

// HexToHash is HexToAddress for a hash.
func HexToHash(text string) Hash { return Hash(last(FromHex(text), len(Hash{}))) }

// Hex writes the hash as state keeps it.
func (h Hash) Hex() string { return Hex(h[:]) }

// Cmp orders hashes by their bytes.
func (h Hash) Cmp(other Hash) int { return bytes.Compare(h[:], other[:]) }

// ToInt returns the same number, not a copy. It is nil for nil.
func (b *Big) ToInt() *big.Int { return (*big.Int)(b) }

// MarshalText writes the data in lower case.
func (b Bytes) MarshalText() ([]byte, error) { return []byte(Hex(b)), nil }

// MarshalText writes the hash in lower case.
func (h Hash) MarshalText() ([]byte, error) { return Bytes(h[:]).MarshalText() }

// MarshalText writes the address in lower case, so without a checksum.
func (a Address) MarshalText() ([]byte, error) { return Bytes(a[:]).MarshalText() }

// MarshalText writes the quantity in lower case.
func (n Uint64) MarshalText() ([]byte, error) {
	return strconv.AppendUint([]byte("0x"), uint64(n), 16), nil
}

// UnmarshalJSON takes an empty string for no bytes, and refuses null.
func (b *Bytes) UnmarshalJSON(value []byte) error {
	digits, _, err := digitsOf(value)
	if err != nil {
		return err
	}
	data, err := hex.DecodeString(digits)
	if err != nil {
		return errHex
	}
	*b = data
	return nil
}

// UnmarshalJSON takes exactly 32 bytes.
func (h *Hash) UnmarshalJSON(value []byte) error { return readFixed(value, h[:]) }

// UnmarshalJSON takes exactly 20 bytes, in any case.
func (a *Address) UnmarshalJSON(value []byte) error { return readFixed(value, a[:]) }

// UnmarshalJSON takes an empty string for zero, and refuses null.
func (n *Uint64) UnmarshalJSON(value []byte) error {
	number, err := readQuantity(value, 64)
	if err != nil {
		return err
	}
	*n = Uint64(number.Uint64())
	return nil
}

// UnmarshalJSON takes an empty string for zero, and refuses null.
func (b *Big) UnmarshalJSON(value []byte) error {
	number, err := readQuantity(value, 256)
	if err != nil {
		return err
	}
	*b = Big(*number)
	return nil
}

func readFixed(value, into []byte) error {
	var data Bytes
	err := data.UnmarshalJSON(value)
	if err != nil || len(data) != len(into) {
		return errHex
	}
	copy(into, data)
	return nil
}

func readQuantity(value []byte, bits int) (*big.Int, error) {
	digits, blank, err := digitsOf(value)
	if err != nil || blank {
		return new(big.Int), err
	}
	padded := len(digits) > 1 && digits[0] == '0'
	if padded || len(digits) > bits/4 || strings.ContainsAny(digits, "+-") {
		return nil, errHex
	}
	number, ok := new(big.Int).SetString(digits, 16)
	if !ok {
		return nil, errHex
	}
	return number, nil
}

// digitsOf returns what follows 0x in a JSON string. Only the blank string may lack that prefix.
func digitsOf(value []byte) (digits string, blank bool, err error) {
	text, opened := strings.CutPrefix(string(value), `"`)
	text, closed := strings.CutSuffix(text, `"`)
	digits, prefixed := cutPrefix(text)
	isString := opened && closed
	lacksPrefix := !prefixed && text != ""
	if !isString || lacksPrefix {
		return "", false, errHex
	}
	return digits, text == "", nil
}

func cutPrefix(text string) (digits string, found bool) {
	if strings.HasPrefix(text, "0x") || strings.HasPrefix(text, "0X") {
		return text[2:], true
	}
	return text, false
}

func last(data []byte, size int) []byte {
	padded := LeftPadBytes(data, size)
	return padded[len(padded)-size:]
}
