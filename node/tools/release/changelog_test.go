package release

import (
	"encoding/json"
	"iter"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	coffer "coffer/http"
	"coffer/http/api"
)

// releasedRoutes tells the console's changelog the first release of each route. The recorder appends to it.
const releasedRoutes = root + "/http/console/releasedroutes.txt"

func surfaces() []api.Surface {
	return coffer.Surfaces(api.Services{Secret: func(string) string { return strings.Repeat("0123456789abcdef", 4) }})
}

// publishedRoutes yields today's documented routes of a surface, each as its method and its path.
func publishedRoutes(surface *api.Surface) iter.Seq[string] {
	return func(yield func(string) bool) {
		for _, area := range surface.Areas {
			for _, route := range area.Routes {
				if !route.Spec.Hidden && !yield(route.Method+" "+area.Prefix+route.Pattern) {
					return
				}
			}
		}
	}
}

// routesIn returns the routes in the lines of releasedRoutes, each with its release.
func routesIn(lines []string) map[string]string {
	first := map[string]string{}
	for _, line := range lines {
		release, route, _ := strings.Cut(line, " ")
		first[route] = release
	}
	return first
}

// withNewRoutes appends today's routes that the lines of releasedRoutes lack.
func withNewRoutes(lines []string, release string) []string {
	known := routesIn(lines)
	var added []string
	for _, surface := range surfaces() {
		for route := range publishedRoutes(&surface) {
			if known[surface.Name+" "+route] == "" {
				added = append(added, release+" "+surface.Name+" "+route)
			}
		}
	}
	slices.Sort(added)
	return slices.Concat(lines, added)
}

var namedParameter = regexp.MustCompile(`\{[^}]*\}`)

// documentedRoutes returns the methods and paths in the documents of a surface, without the names of parameters.
func documentedRoutes(t *testing.T, documents map[string]json.RawMessage, surface *api.Surface) map[string]bool {
	routes := map[string]bool{}
	for _, served := range surface.Documents {
		if documents[served.Path] == nil {
			continue
		}
		document := decode[struct {
			Servers []struct{ URL string }
			Paths   map[string]map[string]json.RawMessage
		}](t, documents[served.Path])
		prefix := ""
		if len(document.Servers) > 0 {
			server, err := url.Parse(document.Servers[0].URL)
			check(t, err)
			prefix = strings.TrimSuffix(server.Path, "/")
		}
		for path, methods := range document.Paths {
			for method := range methods {
				routes[strings.ToUpper(method)+" "+namedParameter.ReplaceAllString(prefix+path, "{}")] = true
			}
		}
	}
	return routes
}

func TestTheChangelogHasTheRoutesOfThePinnedRelease(t *testing.T) {
	t.Parallel()
	first, documents := routesIn(readLines(t, releasedRoutes)), pinnedDocuments(t)
	for _, surface := range surfaces() {
		released := documentedRoutes(t, documents, &surface)
		for route := range publishedRoutes(&surface) {
			isReleased, isListed := released[namedParameter.ReplaceAllString(route, "{}")], first[surface.Name+" "+route] != ""
			if isReleased != isListed {
				t.Errorf("%s %s: released is %t, but listed in %s is %t", surface.Name, route, isReleased, releasedRoutes, isListed)
			}
		}
	}
}

func TestTheRecorderAppendsOnlyNewRoutes(t *testing.T) {
	t.Parallel()
	const route = "ledger POST /ledger/v1/holds"
	complete := withNewRoutes(readLines(t, releasedRoutes), "9.8")
	lacking := linesWhere(complete, func(line string) bool { return !strings.HasSuffix(line, " "+route) })
	if diff := cmp.Diff(append(slices.Clone(lacking), "9.9 "+route), withNewRoutes(lacking, "9.9")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
