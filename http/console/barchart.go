package console

// BarCharts is a block of bar charts that share one time axis. Table shows the same values as text.
type BarCharts struct {
	Charts      []BarChart
	First, Last string // the labels at the two ends of the time axis
	Unit        string // the period that one bar covers
	Table       Table
}

func (BarCharts) name() string { return "barCharts" }

// BarChart is one chart of a BarCharts block. Its coordinates are percentages, measured from the left and from the top. Floats
// are used only for layout: every number that the reader sees is exact.
type BarChart struct {
	Title, Summary string
	Total          HTML
	Grid           []ChartLine
	Bars           []Bar
}

// Bar is one value of a chart. Label is its tooltip.
type Bar struct {
	X, Y, Width, Height float64
	Label               string
}

// BalanceChart draws the balance of an account over a period. Its coordinates are like those of a BarChart.
type BalanceChart struct {
	First, Last string // the days at the two ends
	Summary     string
	Grid        []ChartLine
	Path        string // of SVG
}

func (BalanceChart) name() string { return "balanceChart" }
