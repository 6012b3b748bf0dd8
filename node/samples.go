package node

import (
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"coffer/http/console"
)

// samples is a ring of the last hour. It is filled from the metrics, so requests pay nothing.
type samples struct {
	mu     sync.Mutex
	ring   [console.SamplesKept]console.Sample
	taken  int
	at     time.Time // of the counts before
	before writeCounts
}

// writeCounts says for each of fastBuckets how many writes took no longer. The last is all.
type writeCounts [fastBucketCount + 1]uint64

// keepSamples takes one each step, until the node stops. The first step is short, so
// that a new node has its charts at once.
func (n *Node) keepSamples() {
	n.sample()
	select {
	case <-time.After(time.Second):
		n.every(console.SampleStep, n.sample)
	case <-n.stopping:
	}
}

func (n *Node) sample() {
	n.samples.mu.Lock()
	defer n.samples.mu.Unlock()
	counts, err := n.metrics.writes()
	if err != nil {
		n.logger.Warn("no sample for the charts", "err", err)
		return
	}
	n.samples.add(n.Now(), n.cluster.Status().Leader, counts)
}

// every does something at once and after each interval, until the node stops.
func (n *Node) every(interval time.Duration, do func()) {
	ticker := time.NewTicker(interval)
	defer ticker.Stop()
	for {
		do()
		select {
		case <-n.stopping:
			return
		case <-ticker.C:
		}
	}
}

// writes adds up all routes that write. The console's are left out: a backup takes minutes.
func (m *metrics) writes() (counts writeCounts, err error) {
	only := prometheus.NewRegistry()
	only.MustRegister(m.httpSeconds)
	families, err := only.Gather()
	if len(families) == 0 {
		return counts, err
	}
	for _, series := range families[0].GetMetric() {
		labels := map[string]string{}
		for _, label := range series.GetLabel() {
			labels[label.GetName()] = label.GetValue()
		}
		method, _, _ := strings.Cut(labels["route"], " ")
		if labels["surface"] == "console" || !slices.Contains([]string{"POST", "PUT", "PATCH", "DELETE"}, method) {
			continue
		}
		for i, bucket := range series.GetHistogram().GetBucket() {
			counts[i] += bucket.GetCumulativeCount()
		}
		counts[fastBucketCount] += series.GetHistogram().GetSampleCount()
	}
	return counts, err
}

// quantile interpolates within a bucket, as Prometheus does. It is 0 without a write.
func (c writeCounts) quantile(q float64) float64 {
	rank := q * float64(c[fastBucketCount])
	if rank == 0 {
		return 0
	}
	var low, below float64
	for i, high := range fastBuckets {
		within := float64(c[i])
		if within >= rank {
			return low + (high-low)*(rank-below)/(within-below)
		}
		low, below = high, within
	}
	return low
}

// add keeps what was counted since the call before. The caller holds mu.
func (s *samples) add(now time.Time, leader string, counts writeCounts) {
	step, began := counts, s.at
	for i := range step {
		step[i] -= s.before[i]
	}
	if s.at, s.before = now, counts; began.IsZero() {
		return
	}
	s.ring[s.taken%len(s.ring)] = console.Sample{
		At: now, Leader: leader, Rate: float64(step[fastBucketCount]) / now.Sub(began).Seconds(), Median: step.quantile(0.5), P99: step.quantile(0.99),
	}
	s.taken++
}

// list returns a copy, oldest first.
func (s *samples) list() []console.Sample {
	s.mu.Lock()
	defer s.mu.Unlock()
	next := s.taken % len(s.ring)
	return slices.Concat(s.ring[next:min(s.taken, len(s.ring))], s.ring[:next])
}
