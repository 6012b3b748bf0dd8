package node

import "net/http"

// closeWhileDraining closes each connection after its next response once the node is stopping. A TCP load balancer consults
// /readyz only for new connections. Without this, clients would keep using their existing connections until the server
// closes them, and would lose the requests that are in flight at that moment.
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
