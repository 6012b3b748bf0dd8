//go:build measure

package bench

import (
	"math"
	"regexp"
	"strings"
	"testing"
)

func TestTwoBuildsTakeTurnsInBursts(t *testing.T) {
	o := small(t, "--only", "postings", "--pairs", "1", "--bursts", "20", "--duration", "5ms")
	o.Against = o.Program
	var output strings.Builder
	if err := o.run(t.Context(), &output); err != nil {
		t.Fatalf("%v\n%s", err, &output)
	}
	line := regexp.MustCompile(`postings +allocations +A +[1-9][\d,.]+ +B +[1-9][\d,.]+ +A/B \d+\.\d{3} x +\(95 %: [\d.]+ to [\d.]+\)`)
	if !line.MatchString(output.String()) {
		t.Errorf("the report lacks the allocations:\n%s", &output)
	}
}

func TestTheIntervalOfARatioIsThatOfStudentsTest(t *testing.T) {
	var values []float64
	for i := range 10 {
		values = append(values, math.Exp(float64(i+1)))
	}
	mean, spread := geometricMean(values)
	const margin = 2.262 * 3.0277 / 3.1623 // the quantile for nine degrees, the deviation of 1 to 10, and the root of 10
	if math.Abs(math.Log(mean)-5.5) > 1e-9 || math.Abs(math.Log(spread)-margin) > 0.01 {
		t.Errorf("the logarithms are %f and %f, and not 5.5 and %f", math.Log(mean), math.Log(spread), margin)
	}
}
