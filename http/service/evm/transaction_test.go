package evm

import (
	"fmt"
	"math/big"
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum/common"

	"coffer/http/service/evm/eth"
)

func TestSigningGivesTheExampleOfEIP155(t *testing.T) {
	example := transaction{chain: 1, nonce: 9, gas: 21000, fees: fees{price: big.NewInt(20 * gwei)}, to: eth.HexToAddress(strings.Repeat("35", 20)), value: big.NewInt(1e18)}
	equal(t, "signed bytes", common.Bytes2Hex(must(example.sign(must(parsePrivate(strings.Repeat("46", 32)))))),
		"f86c098504a817c800825208943535353535353535353535353535353535353535880de0b6b3a76400008025a028ef61340bd939bc2195fe537567866003e1a15d3c71ff63e1590620aa636276"+
			"a067cbe9d8997f761aecb703304b3800ccf555c9f3dc64214b297fb1966a3b6d83")
}

// Variants are made of stored bytes, so reading them must lose nothing.
func FuzzTransaction(f *testing.F) {
	f.Add(uint64(0), uint32(0), []byte{})
	f.Add(uint64(300), uint32(7), transferData(userAddress, "9876543210987654321"))
	key := must(parsePrivate(newKey))
	f.Fuzz(func(t *testing.T, nonce uint64, tip uint32, data []byte) {
		_, _ = parseTransaction(56, data) // it must not panic
		for _, tip := range []*big.Int{nil, big.NewInt(int64(tip))} {
			signed := must(transaction{56, nonce, 60000, fees{big.NewInt(5 * gwei), tip}, eth.HexToAddress(hotAddress), big.NewInt(3), data, nil}.sign(key))
			equal(t, "signed again", must(must(parseTransaction(56, signed)).sign(key)), signed)
		}
	})
}

func TestFees(t *testing.T) {
	n, limit := big.NewInt, big.NewInt(1000)
	for _, c := range []struct {
		market       market
		offer, again string // price and tip; again is after 160 and 9
	}{
		{offer(n(110), n(100), limit), "210 10 false", "210 11"},
		{offer(n(50), n(0), limit), "50 50 false", "180 50"},
		{offer(n(1), n(7), limit), "14 1 false", "180 11"},
		{offer(n(1000), n(900), limit), "1000 100 false", "1000 100"},
		{offer(n(1001), n(1), limit), "1000 1000 true", "180 11"},
		{offer(n(1000), nil, limit), "1000 <nil> false", "1000 11"},
		{offer(n(1001), nil, limit), "1000 <nil> true", "180 11"},
	} {
		equal(t, "the offer", fmt.Sprint(c.market.price, c.market.tip, c.market.tooHigh), c.offer)
		raised := fees{n(160), n(9)}.raised(c.market)
		equal(t, "a variant at "+c.offer, fmt.Sprint(raised.price, raised.tip), c.again)
	}
}
