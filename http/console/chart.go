package console

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/dustin/go-humanize"

	"coffer/store"
)

// charts share one hour. Places are percent from the left and the top, so that a chart
// stretches while its labels keep their size.
type charts struct {
	Charts []chart
	Marks  []float64
	Axis   []HTML
}

func (charts) name() string { return "charts" }

type chart struct {
	Title, Now, Summary string
	Grid, Lines         []ChartLine
}

// ChartLine is a line with its label. Those of the grid have a height, the others a path.
type ChartLine struct {
	Label string
	Y     float64
	Path  string
}

// hour is the samples of the hour that ends with the last one.
type hour []Sample

func (h hour) last() Sample { return h[len(h)-1] }

func (h hour) x(s Sample) float64 { return 100 - 100*h.last().At.Sub(s.At).Hours() }

// lastHour draws rate and latency, and marks where the leader has changed.
func (v *Visit) lastHour(health Health) Section {
	section, h := Titled("Last hour at this node"), hour(health.Samples)
	if len(h) == 0 {
		section.Blocks = []Block{Paragraph(Quiet("This node has just started: the charts begin in a second."))}
		return section
	}
	h = h[slices.IndexFunc(h, func(s Sample) bool { return h.x(s) >= 0 }):]
	drawn, leader := charts{Charts: []chart{h.rateChart(), h.latencyChart()}}, ""
	for ago := time.Hour; ago >= 0; ago -= time.Hour / 4 {
		drawn.Axis = append(drawn.Axis, v.TimeAs(store.TimeOf(h.last().At.Add(-ago)), "15:04"))
	}
	for _, s := range h {
		if s.Leader == "" || s.Leader == leader {
			continue
		}
		if leader != "" {
			drawn.Marks = append(drawn.Marks, h.x(s))
			section.Note = Text("Dotted lines mark leader changes. Latest: node %v at %v", s.Leader, v.TimeAs(store.TimeOf(s.At), "15:04"))
		}
		leader = s.Leader
	}
	section.Blocks = []Block{drawn}
	return section
}

// path joins the samples that have a height. One without neighbours is a dot.
func (h hour) path(height func(Sample) (y float64, ok bool)) string {
	var path []byte
	joined := false
	for _, s := range h {
		y, ok := height(s)
		if ok && joined {
			path = fmt.Appendf(path, "L%.1f %.1f", h.x(s), y)
		} else if ok {
			path = fmt.Appendf(path, "M%.1f %.1fh-.2", h.x(s), y)
		}
		joined = ok
	}
	return string(path)
}

func (h hour) rateChart() chart {
	const steps = 4
	peak := 0.0
	for _, s := range h {
		peak = max(peak, s.Rate)
	}
	step := 1.0
	for i := 0; step*steps < peak; i++ {
		step *= [...]float64{2, 2.5, 2}[i%3] // 1, 2, 5, 10
	}
	c := chart{Title: "Writes per second", Now: twoDigits(h.last().Rate) + " now"}
	c.Summary = c.Now + ", at most " + twoDigits(peak)
	for i := range steps + 1 {
		c.Grid = append(c.Grid, ChartLine{Label: twoDigits(step * float64(i)), Y: 100 - 100*float64(i)/steps})
	}
	c.Lines = []ChartLine{{Path: h.path(func(s Sample) (float64, bool) { return 100 - 100*s.Rate/(step*steps), true })}}
	return c
}

// latencyChart has a logarithmic scale from 0.1 ms to 10 s: else one election flattens the hour.
func (h hour) latencyChart() chart {
	height := func(seconds float64) float64 { return min(100, max(0, 20*(1-math.Log10(seconds)))) }
	c := chart{Title: "Write latency", Now: "no write", Summary: "no write"}
	for power := -4; power <= 1; power++ {
		c.Grid = append(c.Grid, ChartLine{Label: latency(math.Pow10(power)), Y: height(math.Pow10(power))})
	}
	for _, last := range slices.Backward(h) {
		if last.Rate == 0 {
			continue
		}
		c.Lines = []ChartLine{
			{Label: "99th percentile " + latency(last.P99), Path: h.path(func(s Sample) (float64, bool) { return height(s.P99), s.Rate > 0 })},
			{Label: "Median " + latency(last.Median), Path: h.path(func(s Sample) (float64, bool) { return height(s.Median), s.Rate > 0 })},
		}
		c.Now, c.Summary = "estimated", "lately "+c.Lines[0].Label+", "+strings.ToLower(c.Lines[1].Label)
		break
	}
	return c
}

// twoDigits writes a measurement with a decimal only where it is below ten.
func twoDigits(value float64) string {
	if value >= 10 {
		return Number(int64(math.Round(value)))
	}
	return humanize.Ftoa(math.Round(value*10) / 10)
}

func latency(seconds float64) string {
	if seconds >= 1 {
		return twoDigits(seconds) + " s"
	}
	return twoDigits(seconds*1000) + " ms"
}
