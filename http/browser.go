package http

import (
	"encoding/json"
	"net/http"

	"github.com/swaggest/swgui"
	"github.com/swaggest/swgui/v5emb"

	"coffer/http/api"
)

// browse answers the API browser over the documents of the surface whose host is
// asked, else over those of all. Several are a choice in its top bar.
func (s *Server) browse(w http.ResponseWriter, r *http.Request) {
	documents := s.documents(r.Host)
	if len(documents) == 0 {
		s.mux.ServeHTTP(w, r)
		return
	}
	type choice struct {
		Name string `json:"name"`
		URL  string `json:"url"`
	}
	choices := make([]choice, len(documents))
	for i, document := range documents {
		choices[i] = choice{document.Title, document.Path}
	}
	urls, err := json.Marshal(choices)
	if err != nil {
		http.Error(w, http.StatusText(http.StatusInternalServerError), http.StatusInternalServerError)
		return
	}
	config := swgui.Config{Title: "Coffer", SwaggerJSON: documents[0].Path, BasePath: "/docs", ShowTopBar: len(documents) > 1}
	makeAccessible(&config)
	if config.ShowTopBar {
		config.SettingsUI["urls"] = string(urls)
	}
	w.Header().Set("Content-Security-Policy", "frame-ancestors 'none'")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	v5emb.NewHandlerWithConfig(config).ServeHTTP(w, r)
}

// documents are those that a client of a host looks for.
func (s *Server) documents(host string) (all []api.Document) {
	for _, surface := range s.On() {
		own := surface.Documents
		if surface.Browsed != nil {
			own = surface.Browsed()
		}
		if surface.Owns(host) {
			return own
		}
		all = append(all, own...)
	}
	return all
}
