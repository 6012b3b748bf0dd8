package money

import (
	"crypto/sha256"
	"encoding/binary"
	"strings"
)

// SandboxToken is the code of the token of the built-in chain.
const SandboxToken = "TEST"

// A token's code is its symbol, a mark and a tag: at most 16 capital letters, as every currency of a ledger.
const (
	symbolLetters = 7
	tokenMark     = 'X'
	tagLetters    = 8
)

// TokenCode returns the currency of a hot wallet's token, such as USDTXQKZMBWPA. Any contract can claim
// any symbol, so only its first ASCII letters are kept, and a tag follows that is a hash of origin,
// which names chain and contract. The result is never a code of the table.
func TokenCode(symbol, origin string) string {
	var code []byte
	for _, c := range []byte(symbol) {
		if c &^= 'a' - 'A'; c >= 'A' && c <= 'Z' && len(code) < symbolLetters {
			code = append(code, c)
		}
	}
	if code == nil {
		code = []byte(Token)
	}
	code = append(code, tokenMark)
	hash := sha256.Sum256([]byte(origin))
	tag := binary.BigEndian.Uint64(hash[:])
	for range tagLetters {
		code, tag = append(code, 'A'+byte(tag%26)), tag/26
	}
	return string(code)
}

// IsToken tells the code of a hot wallet's token by its form, so that whoever has only an entry of the
// chain writes its amount with TokenDecimals.
func IsToken(code string) bool {
	mark := len(code) - tagLetters - 1
	return code == Token || code == SandboxToken ||
		mark > 0 && mark <= symbolLetters && code[mark] == tokenMark && strings.Trim(code, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") == ""
}
