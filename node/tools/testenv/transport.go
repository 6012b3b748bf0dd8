package testenv

import "net/http"

// Closing any server of net/http/httptest closes the idle connections of http.DefaultTransport. Go counts
// a connection as idle just before it hands over a response without a body, such as a redirect, so a parallel
// test could lose that response. In a test program that imports this package, the default transport lacks the method for that.
func init() {
	http.DefaultTransport = struct{ http.RoundTripper }{http.DefaultTransport}
}
