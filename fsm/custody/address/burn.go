package address

import (
	"bytes"
	"encoding/hex"
	"slices"

	bitcoin "github.com/btcsuite/btcd/address/v2"
	"github.com/btcsuite/btcd/address/v2/base58"
	"github.com/btcsuite/btcd/chaincfg/v2"
)

// burnAddresses are well known to have no key. Commands refuse them, so a new entry needs a new
// state-machine version.
var burnAddresses = map[string][]string{
	Bitcoin: {"1BitcoinEaterAddressDontSendf59kuE", "1CounterpartyXXXXXXXXXXXXXXXUWLpVr"},
	Ethereum: {
		"0xdEAD000000000000000042069420694206942069",
		"0xdEad000000000000000000000000000000000000",
		"0xEeeeeEeeeEeEeeEeEeEeeEEEeeeeEeeeeeeeEEeE", // Token lists give it as the contract of the coin.
		"0xFFfFfFffFFfffFFfFFfFFFFFffFFFffffFfFFFfF",
	},
	Tron: {"TLsV52sRDL79HXGGm9yzwKibb6BeruhUzy"},
}

// Burns reports whether nobody can spend what is sent to an address, in any spelling. That holds for
// well-known burn addresses, and for those that are zero up to their last two bytes: the zero address,
// precompiled contracts and 0x…dEaD. It is false for a text that Parse refuses.
func Burns(network, text string) bool {
	canonical, err := Parse(network, text)
	if err != nil {
		return false
	}
	significant := bytes.TrimLeft(payload(network, canonical), "\x00")
	return len(significant) <= 2 || slices.Contains(burnAddresses[network], canonical)
}

// payload returns the hash or key in an address that Parse has accepted.
func payload(network, canonical string) []byte {
	switch network {
	case Bitcoin:
		decoded, _ := bitcoin.DecodeAddress(canonical, &chaincfg.MainNetParams)
		return decoded.ScriptAddress()
	case Tron:
		account, _, _ := base58.CheckDecode(canonical)
		return account
	}
	account, _ := hex.DecodeString(canonical[len("0x"):])
	return account
}
