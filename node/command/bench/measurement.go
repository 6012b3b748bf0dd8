package bench

import (
	"math"
	"time"
)

// measurement is one phase of load in the report. Acknowledged counts the warm-up too.
type measurement struct {
	Name                   string      `json:"name"`
	Clients                int         `json:"clients"`
	Seconds                float64     `json:"seconds"`
	Requests               int         `json:"requests"`
	Count                  int64       `json:"count"` // transfers moved or objects read
	PerSecond              float64     `json:"perSecond"`
	Refused                int         `json:"refused"` // always 0: a refusal fails the benchmark
	Acknowledged           int64       `json:"acknowledged"`
	Latency                percentiles `json:"latency"`          // of requests
	Series                 []int64     `json:"series,omitempty"` // count in each second
	ClientMicrosPerRequest float64     `json:"clientMicrosPerRequest"`
	ServerMicrosPerCount   float64     `json:"serverMicrosPerCount"`
	PeakMemoryBytes        uint64      `json:"peakMemoryBytes"` // anonymous, of the largest node
}

// percentiles are a distribution of latencies.
type percentiles struct {
	P50Millis  float64 `json:"p50Millis"`
	P90Millis  float64 `json:"p90Millis"`
	P99Millis  float64 `json:"p99Millis"`
	P999Millis float64 `json:"p999Millis"`
	MaxMillis  float64 `json:"maxMillis"`
}

func measurementOf(name string, m measured) measurement {
	seconds := m.phase.duration.Seconds()
	return measurement{
		Name: name, Clients: m.phase.clients, Seconds: seconds, Requests: len(m.latencies), Count: int64(math.Round(m.perSecond * seconds)),
		PerSecond: m.perSecond, Acknowledged: m.acknowledged, Latency: percentilesOf(m.latencies), Series: m.series,
		ClientMicrosPerRequest: finite(m.generator * float64(m.phase.weight)), ServerMicrosPerCount: finite(m.server), PeakMemoryBytes: m.memory,
	}
}

// oneByOne is what one client has measured in some time, a request after the other.
func oneByOne(sorted []time.Duration, took time.Duration) measured {
	count := len(sorted)
	return measured{
		phase: phase{clients: 1, duration: took, weight: 1}, latencies: sorted, acknowledged: int64(count), perSecond: float64(count) / took.Seconds(),
	}
}

func percentilesOf(sorted []time.Duration) percentiles {
	if len(sorted) == 0 {
		return percentiles{}
	}
	at := func(permille int) float64 { return millis(sorted[(len(sorted)-1)*permille/1000]) }
	return percentiles{at(500), at(900), at(990), at(999), at(1000)}
}

// finite is zero for what a division by zero has left, which JSON cannot hold.
func finite(value float64) float64 {
	if math.IsNaN(value) || math.IsInf(value, 0) {
		return 0
	}
	return value
}
