package task

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm/product/qash/exchange"
)

const weekend = `[{"valor":"4200.15","vigenciadesde":"1970-01-03T00:00:00.000","vigenciahasta":"1970-01-05T00:00:00.000"}]`

func TestAFeedIsReadExactlyOrNotAtAll(t *testing.T) {
	if got, err := readRates(strings.NewReader(weekend), 4); err != nil || !slices.Equal(got, []exchange.Rate{{Value: 4200_1500, First: 2, Last: 4}}) {
		t.Errorf("got %v, %v", got, err)
	}
	for _, bad := range []string{"[]", "<html>", weekend[:40], strings.Replace(weekend, "4200.15", "4.2e3", 1), strings.Replace(weekend, "01-05", "01-04", 1)} {
		if got, err := readRates(strings.NewReader(bad), 4); err == nil {
			t.Errorf("%s is taken for %v", bad, got)
		}
	}
}

func FuzzReadRates(f *testing.F) {
	f.Add(weekend)
	f.Fuzz(func(t *testing.T, feed string) {
		if rates, err := readRates(strings.NewReader(feed), 4); (err == nil) != (len(rates) > 0) || len(rates) > mostRates {
			t.Errorf("got %v, %v", rates, err)
		}
	})
}
