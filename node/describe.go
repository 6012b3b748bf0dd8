package node

import "github.com/prometheus/client_golang/prometheus"

// DescribeMetrics sends the name and the labels of every metric, including those
// that a scrape leaves out until they have a sample. Tests compare them with what
// earlier releases offered.
func (n *Node) DescribeMetrics(to chan<- *prometheus.Desc) { n.metrics.registry.Describe(to) }
