//go:build measure

package bench

import (
	"fmt"
	"math"
	"strings"
)

// burstFigures are what two builds are compared by.
var burstFigures = []struct {
	what, unit string
	of         func(*sample) float64
}{
	{"rate", "/s", (*sample).rate},
	{"processor time", "us", func(s *sample) float64 { return s.processor.Seconds() * 1e6 / s.payments }},
	{"allocations", "", func(s *sample) float64 { return s.allocations / s.payments }},
	{"latency, p50", "ms", func(s *sample) float64 { return millis(percentile(s.latencies, 50)) }},
}

// ratiosOf returns a line for each figure: the geometric means of both builds, and their ratio with its confidence interval.
func ratiosOf(id string, blocks [][2]sample) string {
	var lines strings.Builder
	for _, f := range burstFigures {
		var ofA, ratios []float64
		for _, block := range blocks {
			ofA = append(ofA, f.of(&block[0]))
			ratios = append(ratios, f.of(&block[0])/f.of(&block[1]))
		}
		a, _ := geometricMean(ofA)
		ratio, spread := geometricMean(ratios)
		fmt.Fprintf(&lines, "%-10s %-15s %-3s A %9s  B %9s  A/B %.3f x  (95 %%: %.3f to %.3f)\n",
			id, f.what, f.unit, number(a), number(a/ratio), ratio, ratio/spread, ratio*spread)
	}
	return lines.String()
}

// geometricMean also returns the factor by which the true mean may differ, with a confidence of 95 %. It is infinite for one value.
func geometricMean(values []float64) (mean, spread float64) {
	count := float64(len(values))
	var middle, squares float64
	for _, v := range values {
		middle += math.Log(v) / count
	}
	for _, v := range values {
		deviation := math.Log(v) - middle
		squares += deviation * deviation
	}
	if len(values) < 2 {
		return math.Exp(middle), math.Inf(1)
	}
	standardError := math.Sqrt(squares / (count - 1) / count)
	return math.Exp(middle), math.Exp(studentsT(len(values)-1) * standardError)
}

// studentsT is the 97.5 % quantile of Student's distribution, to within one percent.
func studentsT(degrees int) float64 {
	if degrees <= 4 {
		return [...]float64{12.71, 4.30, 3.18, 2.78}[degrees-1]
	}
	d := float64(degrees)
	return 1.96 + 2.37/d + 3.2/(d*d)
}
