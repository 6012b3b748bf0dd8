// Package address derives addresses on public chains from extended public keys, and
// checks those that people enter. It is pure arithmetic, so commands may call it.
package address

import (
	"encoding/hex"
	"errors"
	"strings"

	bitcoin "github.com/btcsuite/btcd/address/v2"
	"github.com/btcsuite/btcd/address/v2/base58"
	"github.com/btcsuite/btcd/chaincfg/v2"
	"golang.org/x/crypto/sha3"
)

// The networks. Other chains of the EVM write their addresses as Ethereum does.
const (
	Bitcoin  = "bitcoin"
	Ethereum = "ethereum"
	Tron     = "tron"
)

const (
	maxLength    = 112 // of a key or an address; decoding base58 takes quadratic time
	accountBytes = 20
	tronVersion  = 0x41
)

// ErrInvalid says that a text is no address of the network, or fails its checksum.
var ErrInvalid = errors.New("not an address of this network")

// Parse checks an address of a main network. It returns the spelling that Derive
// uses, so equal addresses are equal strings.
func Parse(network, text string) (string, error) {
	switch {
	case len(text) > maxLength:
		return "", ErrInvalid
	case network == Bitcoin:
		return parseBitcoin(text)
	case network == Ethereum:
		return parseEthereum(text)
	case network == Tron:
		return parseTron(text)
	}
	return "", ErrInvalid
}

// parseBitcoin takes P2PKH, P2SH, P2WPKH, P2WSH and P2TR.
func parseBitcoin(text string) (string, error) {
	decoded, err := bitcoin.DecodeAddress(text, &chaincfg.MainNetParams)
	if err != nil || !decoded.IsForNet(&chaincfg.MainNetParams) {
		return "", ErrInvalid
	}
	if _, anchor := decoded.(*bitcoin.AddressPayToAnchor); anchor {
		return "", ErrInvalid // anybody can spend from it
	}
	// The decoder turns bare keys and unknown witness programs into other addresses.
	canonical := decoded.EncodeAddress()
	if !strings.EqualFold(canonical, text) {
		return "", ErrInvalid
	}
	return canonical, nil
}

// parseEthereum holds mixed case to EIP-55. Digits all of one case carry no checksum.
func parseEthereum(text string) (string, error) {
	digits, prefixed := strings.CutPrefix(text, "0x")
	account, err := hex.DecodeString(digits)
	if !prefixed || err != nil || len(account) != accountBytes {
		return "", ErrInvalid
	}
	canonical := eip55(account)
	mixed := digits != strings.ToLower(digits) && digits != strings.ToUpper(digits)
	if mixed && text != canonical {
		return "", ErrInvalid
	}
	return canonical, nil
}

func parseTron(text string) (string, error) {
	account, version, err := base58.CheckDecode(text)
	if err != nil || version != tronVersion || len(account) != accountBytes {
		return "", ErrInvalid
	}
	return text, nil
}

// eip55 writes a letter in upper case where the hash of the digits has 8 or more.
func eip55(account []byte) string {
	digits := hex.AppendEncode(nil, account)
	hash := hex.EncodeToString(keccak(digits))
	for i, digit := range digits {
		if digit >= 'a' && hash[i] >= '8' {
			digits[i] -= 'a' - 'A'
		}
	}
	return "0x" + string(digits)
}

func keccak(data []byte) []byte {
	hash := sha3.NewLegacyKeccak256()
	hash.Write(data)
	return hash.Sum(nil)
}
