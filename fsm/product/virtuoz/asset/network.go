package asset

import (
	"slices"

	"coffer/fsm/money"
	"coffer/fsm/settings"
)

// Network is a chain on which assets move.
type Network struct {
	Name          string
	Coin          string                  // in which its fees are paid
	Confirmations int64                   // until a transfer is final
	Key           settings.Parsed[string] // from which its addresses are derived
}

// EthereumFinality is how many confirmations cover the finalization of a block on Ethereum. That takes up to three epochs
// of 32 slots: the rest of the block's own, and two more.
const EthereumFinality = 3 * 32

// Networks lists them all.
var Networks = []Network{
	{"bitcoin", "BTC", 3, settings.BitcoinKey}, {"ethereum", "ETH", EthereumFinality, settings.EthereumKey}, {"tron", "TRX", 20, settings.TronKey},
}

// FindNetwork returns the network of a name.
func FindNetwork(name string) (Network, bool) {
	at := slices.IndexFunc(Networks, func(n Network) bool { return n.Name == name })
	if at < 0 {
		return Network{}, false
	}
	return Networks[at], true
}

// On tells that it moves on a network.
func (a Asset) On(network string) bool { return slices.Contains(a.Networks, network) }

// ChainDecimals is how many decimals its chain counts. The books keep fewer of ether.
func (a Asset) ChainDecimals() int {
	if a.Code == "ETH" {
		return 18
	}
	return money.Decimals(a.Code)
}
