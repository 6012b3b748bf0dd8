package client

import (
	"math/big"
	"slices"
)

// Split divides a total of minor units in proportion to the weights. The shares add up to the total exactly: each is rounded
// down, and the units that are left go to the shares that rounding has cut most, the earlier one first. For example, 100 by
// the weights 1, 1, 1 gives 34, 33, 33. The total and the weights must not be negative, and at least one weight must be
// above zero.
func Split(total int64, weights []int64) ([]int64, error) {
	if total < 0 {
		return nil, &Error{Code: "invalid_request", Field: "total", Detail: "total must not be negative"}
	}
	if len(weights) == 0 || slices.Min(weights) < 0 || slices.Max(weights) == 0 {
		return nil, &Error{Code: "invalid_request", Field: "weights", Detail: "weights must not be negative, and at least one must be above 0"}
	}
	sum := new(big.Int)
	for _, weight := range weights {
		sum.Add(sum, big.NewInt(weight))
	}
	shares := make([]int64, len(weights))
	cut := make([]big.Int, len(weights))
	order := make([]int, len(weights))
	left := total
	for i, weight := range weights {
		share := new(big.Int).Mul(big.NewInt(total), big.NewInt(weight))
		share.QuoRem(share, sum, &cut[i])
		shares[i] = share.Int64()
		left -= shares[i]
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cut[b].Cmp(&cut[a]) })
	for _, i := range order[:left] {
		shares[i]++
	}
	return shares, nil
}
