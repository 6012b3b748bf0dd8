package http

import (
	"encoding/json"
	"net/http/httptest"
	"strings"
	"testing"

	"coffer/http/api"
)

// twoSurfaces is a server with one surface that answers and one that cannot.
func twoSurfaces() *Server {
	on := func() bool { return true }
	return &Server{
		sandbox: func() *bool { return new(bool) },
		options: Options{Reasons: func(Role) []string { return nil }, Services: api.Services{Version: "1.2.3"}},
		surfaces: []api.Surface{
			{Name: "one", Title: "One", On: on, Documents: []api.Document{{Title: "One", Path: "/one.json"}, {Title: "Part", Path: "/part.json"}}},
			{Name: "two", Title: "Two", On: on, Off: "TWO_KEY is not set"},
			{Name: "three", Title: "Three", On: on, Hosts: func() []string { return []string{"three.example"} },
				Documents: []api.Document{{Title: "Three", Path: "/three.json"}}},
		},
	}
}

func (s *Server) get(path, accept, host string) *httptest.ResponseRecorder {
	r := httptest.NewRequest("GET", path, nil)
	r.Header.Set("Accept", accept)
	r.Host = host
	w := httptest.NewRecorder()
	s.ServeHTTP(w, r)
	return w
}

const browser = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"

func TestTheFrontIsJSONForPrograms(t *testing.T) {
	s := twoSurfaces()
	var view front
	w := s.get("/", "*/*", "coffer.example")
	if err := json.Unmarshal(w.Body.Bytes(), &view); err != nil {
		t.Fatal(err)
	}
	if view.Version != "1.2.3" || view.Status != "ready" || len(view.Surfaces) != 3 || !view.Surfaces[0].On || view.Surfaces[1].Reason != "TWO_KEY is not set" {
		t.Errorf("it says %s", w.Body)
	}
}

func TestTheBrowserOffersTheDocumentsOfAHost(t *testing.T) {
	s := twoSurfaces()
	all := s.get("/docs", browser, "coffer.example").Body.String()
	own := s.get("/docs", browser, "three.example:443").Body.String()
	for _, path := range []string{"/one.json", "/part.json", "/three.json"} {
		if !strings.Contains(all, path) || strings.Contains(own, path) != (path == "/three.json") {
			t.Errorf("%s is in all: %v, in its own: %v", path, strings.Contains(all, path), strings.Contains(own, path))
		}
	}
	if css := s.get("/docs/swagger-ui.css", "*/*", "x"); css.Code != 200 || css.Body.Len() == 0 {
		t.Errorf("its style answers %d", css.Code)
	}
}

func TestTheBrowserOpensOnTheFeaturedSurface(t *testing.T) {
	s := twoSurfaces()
	s.surfaces[2].Featured = true
	if first := s.documents("coffer.example")[0].Path; first != "/three.json" {
		t.Errorf("it opens on %s", first)
	}
}

// Pages of other sites neither frame the browser nor guess what its files are.
func TestTheBrowserIsNotFramed(t *testing.T) {
	for _, path := range []string{"/docs", "/docs/swagger-ui.css"} {
		header := twoSurfaces().get(path, browser, "coffer.example").Header()
		if header.Get("Content-Security-Policy") != "frame-ancestors 'none'" || header.Get("X-Content-Type-Options") != "nosniff" {
			t.Errorf("%s has the headers %v", path, header)
		}
	}
}
