package http

import (
	"net/http"

	"coffer/http/api"
	"coffer/http/console"
)

// front is what / says: what this is, that it runs, where to go on.
type front struct {
	Service  string        `json:"service"`
	Version  string        `json:"version"`
	Status   string        `json:"status"`
	Reasons  []string      `json:"reasons,omitempty"` // why it is not ready
	Sandbox  bool          `json:"sandbox"`           // payments settle without any money
	Surfaces []surfaceView `json:"surfaces"`
	Browser  string        `json:"documentation"`
}

type surfaceView struct {
	Name      string         `json:"name"`
	Title     string         `json:"title"`
	On        bool           `json:"on"`
	Reason    string         `json:"reason,omitempty"` // why it is off
	Documents []documentView `json:"documents"`
}

type documentView struct {
	Title string `json:"title"`
	Path  string `json:"path"`
}

// front answers the console to browsers and JSON to all others.
func (s *Server) front(w http.ResponseWriter, r *http.Request) {
	if api.WantsPage(r.Header.Get("Accept")) {
		s.page(w, r, "/start")
		return
	}
	w.Header().Set("Vary", "Accept")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	answer(w, http.StatusOK, s.describe())
}

// page answers with a page of the console that has a shorter address, too.
func (s *Server) page(w http.ResponseWriter, r *http.Request, path string) {
	r = r.Clone(r.Context())
	r.URL.Path, r.URL.RawPath = console.Prefix+path, ""
	s.mux.ServeHTTP(w, r)
}

func (s *Server) describe() front {
	view := front{Service: "coffer", Version: s.options.Version, Status: "ready", Reasons: s.options.Reasons(RoleAny), Sandbox: *s.sandbox(), Browser: "/docs"}
	if len(view.Reasons) > 0 {
		view.Status = "not ready"
	}
	for i := range s.surfaces {
		surface := &s.surfaces[i]
		reason := whyOff(surface)
		shown := surfaceView{Name: surface.Name, Title: surface.Title, On: reason == "", Reason: reason, Documents: []documentView{}}
		if shown.On {
			for _, document := range surface.Documents {
				shown.Documents = append(shown.Documents, documentView(document))
			}
		}
		view.Surfaces = append(view.Surfaces, shown)
	}
	return view
}
