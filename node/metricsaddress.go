package node

import (
	"fmt"
	"net"
	"net/http"

	"github.com/prometheus/client_golang/prometheus/promhttp"

	"coffer/http/api"
	"coffer/node/listen"
)

// The metrics address requires no authentication, so these limits give its clients only a small share of the node's
// resources.
const (
	metricsConnections = 64 // Above this limit, a connection that is waiting for its client is closed.
	scrapesAtOnce      = 8  // Further scrapes get 503.
)

// serveMetrics serves GET /metrics, and nothing else, on --metrics-addr. It returns nil if that
// is not set. A scrape reads only this node's own state, so it needs no leader.
func (n *Node) serveMetrics() (*http.Server, error) {
	if n.config.MetricsAddr == "" {
		return nil, nil
	}
	port, err := net.Listen("tcp", n.config.MetricsAddr)
	if err != nil {
		return nil, fmt.Errorf("--metrics-addr: %w", err)
	}
	routes := http.NewServeMux()
	routes.Handle("GET /metrics", promhttp.HandlerFor(n.metrics.registry, promhttp.HandlerOpts{MaxRequestsInFlight: scrapesAtOnce}))
	listener := listen.LimitConnections(port, metricsConnections)
	server := api.NewHTTPServer(listen.MarkBusy(routes), n.logger)
	server.ConnContext = listener.Name
	server.ConnState = listener.Watch
	serve := func() error { return server.Serve(listener) }
	if n.config.TLSCert != "" {
		server.TLSConfig = n.publicTLS()
		serve = func() error { return server.ServeTLS(listener, "", "") }
	}
	go n.serve(serve)
	n.logger.Info("metrics are served", "url", n.urlOf(port.Addr())+"/metrics")
	for _, warning := range n.config.metricsWarnings() {
		n.logger.Warn("configuration: " + warning)
	}
	return server, nil
}

// checkMetricsAddress returns an error if --metrics-addr is malformed, or clashes with another listener of this node.
func (c *Config) checkMetricsAddress() error {
	switch {
	case listen.Clash(c.MetricsAddr, c.HTTPAddr):
		return fmt.Errorf("--metrics-addr %s needs a port of its own: the public API listens on %s", c.MetricsAddr, c.HTTPAddr)
	case listen.Clash(c.MetricsAddr, c.Cluster):
		return fmt.Errorf("--metrics-addr %s needs a port of its own: the cluster port is %s", c.MetricsAddr, c.Cluster)
	}
	return listen.CheckHostPort("--metrics-addr", c.MetricsAddr)
}

// metricsWarnings returns a warning if metrics would cross the network without TLS. For the public API that is an error.
// Here it is only a warning, because a scrape carries neither credentials nor personal data.
func (c *Config) metricsWarnings() []string {
	if c.MetricsAddr == "" || c.checkMetricsAddress() != nil {
		return nil
	}
	if c.TLSCert != "" || listen.IsLoopback(c.MetricsAddr) {
		return nil
	}
	return []string{fmt.Sprintf("--metrics-addr %s is open to the network without TLS: give --tls-cert and --tls-key, or let only Prometheus reach it", c.MetricsAddr)}
}
