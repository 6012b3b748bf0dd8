package listen

import "net/http"

// StayOnTLS tells browsers, in every answer under TLS, to use nothing else with this host for a
// year (RFC 6797). It says nothing of subdomains, which may be served by others.
func StayOnTLS(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.TLS != nil {
			w.Header().Set("Strict-Transport-Security", "max-age=31536000")
		}
		next.ServeHTTP(w, r)
	})
}
