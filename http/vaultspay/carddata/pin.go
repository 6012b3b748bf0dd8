package carddata

import (
	"crypto/aes"
	"crypto/subtle"
	"encoding/hex"
	"regexp"
	"strconv"
	"strings"
)

// Guessable tells that a PIN of four digits is one that thieves try first.
func Guessable(pin, pan string, yearOfBirth int) bool {
	return strings.Count(pin, pin[:1]) == len(pin) || strings.Contains("0123456789 9876543210", pin) ||
		strings.HasSuffix(pan, pin) || pin == strconv.Itoa(yearOfBirth)
}

// pinField is the first half of a plain block: format, length, digits, fill.
var pinField = regexp.MustCompile(`^4([4-9a-c])(\d+)a+$`)

// OpenPINBlock reads a block of ISO 9564-1 format 4, in hexadecimal, for a PAN of 16 digits.
func OpenPINBlock(key []byte, pan, text string) (pin string, ok bool) {
	cipher, err := aes.NewCipher(key)
	block, isBlock := hexBlock(text)
	panField, isPAN := hexBlock("4" + pan + "000000000000000")
	if err != nil || !isBlock || !isPAN {
		return "", false
	}
	cipher.Decrypt(block, block)
	subtle.XORBytes(block, block, panField)
	cipher.Decrypt(block, block)
	parts := pinField.FindStringSubmatch(hex.EncodeToString(block[:8]))
	if parts == nil || len(parts[2]) != int(block[0]&0xf) {
		return "", false
	}
	return parts[2], true
}

func hexBlock(text string) ([]byte, bool) {
	block, err := hex.DecodeString(text)
	return block, err == nil && len(block) == aes.BlockSize
}
