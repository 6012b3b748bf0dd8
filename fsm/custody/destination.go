package custody

import (
	"slices"
	"strings"

	"coffer/fsm/custody/address"
	"coffer/fsm/product/virtuoz/asset"
)

// Destination is the address that a withdrawal pays, with what only its sender knows of it.
type Destination struct {
	Network string // address.Ethereum stands for every chain of the EVM
	Address string // in any spelling
	Token   string // the contract of the token that is sent, if asset.Contracts may lack it
	Own     bool   // the sender holds the address itself
}

// Fault says why nothing may be sent to a destination, in words that follow the name of a field.
// It returns "" for a good one. The contract of any supported token is refused for every asset,
// because none of them gives anything back.
func (d Destination) Fault() string {
	to, err := address.Parse(d.Network, d.Address)
	switch {
	case err != nil:
		return malformedAddress
	case d.Own:
		return ownAddress
	case address.Burns(d.Network, to):
		return "must not be an address from which nobody can spend"
	case strings.EqualFold(to, d.Token), isContract(d.Network, to):
		return "must not be the contract of a token"
	}
	return ""
}

const (
	malformedAddress = "must be an address of the network, with its checksum"
	ownAddress       = "must not be one of ours"
)

func isContract(network, canonical string) bool {
	return slices.ContainsFunc(asset.Contracts, func(c asset.Contract) bool { return c.Network == network && c.Address == canonical })
}
