package node

import "net/http"

// closeWhileDraining ends each connection with its next response once the node is stopping.
// A balancer that forwards TCP follows /readyz only for new connections. Its clients would
// otherwise use their old ones until the server closes them, and lose the requests on their way.
//
// Server.SetKeepAlivesEnabled would not do: it closes idle connections at once, with the same loss.
func (n *Node) closeWhileDraining(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if n.draining.Load() {
			w.Header().Set("Connection", "close")
		}
		next.ServeHTTP(w, r)
	})
}
