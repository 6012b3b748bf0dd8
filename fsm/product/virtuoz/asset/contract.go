package asset

// Contract is where a token lives on one network.
type Contract struct {
	Asset   string
	Network string
	Address string
}

// Contracts has an entry for each asset on each of its networks, unless it is that network's coin.
// Commands refuse these addresses, so a new entry needs a new state-machine version.
var Contracts = []Contract{
	{"USDC", "ethereum", "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48"},
	{"USDT", "ethereum", "0xdAC17F958D2ee523a2206206994597C13D831ec7"},
	{"USDT", "tron", "TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t"},
}
