package books

import (
	"math"
	"math/big"

	"github.com/dustin/go-humanize"

	"coffer/fsm/ledger"
	"coffer/http/console"
)

func (s series) draw(unit string, spans []span) console.BarCharts {
	drawn := console.BarCharts{
		Unit: unit, First: spans[0].label,
		Table: console.Table{Columns: []console.Column{console.Main(console.Words(unit)), console.Amounts("Volume"), console.Numeric("Fees")}},
	}
	if len(spans) > 1 {
		drawn.Last = spans[len(spans)-1].label
	}
	var volumes, fees []*big.Int
	for _, span := range spans {
		sum := s.within(span.from, span.through)
		volumes = append(volumes, &sum.volume)
		fees = append(fees, &sum.fees)
		drawn.Table.Add(span.label, s.amount(&sum.volume), s.amount(&sum.fees))
	}
	total := s.within(0, ledger.LastDay)
	drawn.Charts = []console.BarChart{s.bars("Volume", &total.volume, spans, volumes), s.bars("Fees", &total.fees, spans, fees)}
	return drawn
}

// bars draws one value for each span. Refunded fees go below the zero line.
func (s series) bars(title string, total *big.Int, spans []span, units []*big.Int) console.BarChart {
	values, low, high, peak := make([]float64, len(units)), 0.0, 0.0, 0
	for i := range units {
		minor, _ := units[i].Float64()
		values[i] = minor / math.Pow10(s.Decimals)
		low = min(low, values[i])
		high = max(high, values[i])
		if units[i].Cmp(units[peak]) > 0 {
			peak = i
		}
	}
	scale := scaleFor(low, high)
	height := scale.height
	exact := func(units *big.Int) string { return console.Decimal(units.String(), s.Decimals) + " " + s.Code }
	c := console.BarChart{
		Title: title, Total: s.amount(total),
		Summary: exact(total) + " in all, at most " + exact(units[peak]) + " (" + spans[peak].label + ")",
	}
	c.Grid = scale.grid()
	width := 100 / float64(len(spans))
	for i, value := range values {
		if value != 0 {
			own := min(0.8*width, 8)
			c.Bars = append(c.Bars, console.Bar{
				X: (float64(i)+0.5)*width - own/2, Y: height(max(value, 0)), Width: own, Height: max(math.Abs(height(value)-height(0)), 0.5),
				Label: spans[i].label + ": " + exact(units[i]),
			})
		}
	}
	return c
}

// chartScale is the vertical axis of a chart. Its top and bottom are counted in steps.
type chartScale struct{ step, bottom, top float64 }

// scaleFor returns an axis that covers two values and zero.
func scaleFor(low, high float64) chartScale {
	low = min(low, 0)
	high = max(high, 0)
	s := chartScale{step: gridStep(high - low)}
	s.bottom = math.Floor(low / s.step)
	s.top = max(math.Ceil(high/s.step), s.bottom+1)
	return s
}

// height is in percent from the top.
func (s chartScale) height(value float64) float64 {
	return 100 * (s.top - value/s.step) / (s.top - s.bottom)
}

func (s chartScale) grid() (lines []console.ChartLine) {
	for line := s.bottom; line <= s.top; line++ {
		lines = append(lines, console.ChartLine{Label: roughly(line * s.step), Y: s.height(line * s.step)})
	}
	return lines
}

// gridStep is 1, 2 or 5 times a power of ten, so that about four steps cover a range.
func gridStep(size float64) float64 {
	if size == 0 {
		return 1
	}
	step := math.Pow10(int(math.Floor(math.Log10(size / 4))))
	for i := 0; step*4 < size; i++ {
		step *= [...]float64{2, 2.5, 2}[i%3]
	}
	return step
}

// roughly labels a line of the grid in a few letters, such as "1.5 M".
func roughly(value float64) string {
	scaled, prefix := humanize.ComputeSI(value)
	if math.Abs(value) < 1000 && math.Abs(value) >= 0.001 {
		scaled = value
		prefix = ""
	}
	return humanize.Ftoa(math.Round(scaled*1000)/1000) + " " + prefix
}
