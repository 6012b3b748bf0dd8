package client

import (
	"math"
	"math/big"
	"math/rand/v2"
	"testing"

	"coffer/node/tools/testenv"
)

func TestSplitLosesNoUnitAndMovesNoShareByAWholeOne(t *testing.T) {
	random := rand.New(rand.NewPCG(testenv.Seed(t), 0))
	for range 2000 {
		limit := []int64{10, 10_000, math.MaxInt64}[random.IntN(3)]
		total, weights, sum := random.Int64N(limit), []int64{1}, big.NewInt(1)
		for range random.IntN(6) {
			weights = append(weights, random.Int64N(limit))
			sum.Add(sum, big.NewInt(weights[len(weights)-1]))
		}
		shares, err := Split(total, weights)
		left := total
		for i, share := range shares {
			left -= share
			off := new(big.Int).Mul(big.NewInt(total), big.NewInt(weights[i]))
			off.Sub(off, new(big.Int).Mul(big.NewInt(share), sum))
			if off.CmpAbs(sum) >= 0 {
				t.Fatalf("%d by %v gives %v", total, weights, shares)
			}
		}
		if err != nil || left != 0 {
			t.Fatalf("%d by %v gives %v: %v", total, weights, shares, err)
		}
	}
}

func TestSplitRefusesWhatCannotBeDivided(t *testing.T) {
	for total, weights := range map[int64][]int64{-1: {1}, 1: nil, 2: {0, 0}, 3: {2, -1}} {
		if shares, err := Split(total, weights); Code(err) != "invalid_request" {
			t.Errorf("%d by %v gives %v: %v", total, weights, shares, err)
		}
	}
}
