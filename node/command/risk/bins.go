package risk

import (
	"slices"

	"coffer/fsm/product/aevion/risk"
)

const (
	maxBins = 64
	// maxSample is how many charges decide on the bins, so that sorting does not grow with the file.
	maxSample = 100_000
)

// bins has the thresholds between the bins of each input, in rising order. A value's bin is the number of those below it.
type bins [risk.InputCount][]int64

// binsOf takes half of the thresholds from the quantiles of all charges, and half from those of fraud and suspects,
// which are too rare to show in the former.
func binsOf(charges []*charge) *bins {
	frauds := slices.DeleteFunc(slices.Clone(charges), func(c *charge) bool { return c.label() == 0 })
	var b bins
	for input := range b {
		thresholds := slices.Concat(quantiles(charges, input, maxBins/2), quantiles(frauds, input, maxBins/2-1))
		slices.Sort(thresholds)
		b[input] = slices.Compact(thresholds)
	}
	return &b
}

func quantiles(charges []*charge, input, count int) (found []int64) {
	sample := make([]int64, min(len(charges), maxSample))
	for i := range sample {
		sample[i] = charges[int64(i)*int64(len(charges))/int64(len(sample))].inputs[input]
	}
	slices.Sort(sample)
	for i := 1; i <= count; i++ {
		found = append(found, sample[i*len(sample)/(count+1)])
	}
	return found
}

func (b *bins) of(in *risk.Inputs) (binned [risk.InputCount]uint8) {
	for input, value := range in {
		bin, _ := slices.BinarySearch(b[input], value)
		binned[input] = uint8(bin)
	}
	return binned
}
