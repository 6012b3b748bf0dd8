package console

import (
	"cmp"
	_ "embed"
	"maps"
	"slices"
	"strings"
	"sync"

	"coffer/fsm"
	"coffer/http/api"
)

// releasedRoutes has one line for each released route: the first release that offered the route, the name of its API, its
// method and its path. The recorder of a release, in node/tools/release, appends that release's new routes.
//
//go:embed releasedroutes.txt
var releasedRoutes string

var firstReleases = sync.OnceValue(func() map[string]string {
	releases := map[string]string{}
	for line := range strings.Lines(releasedRoutes) {
		release, route, _ := strings.Cut(strings.TrimSpace(line), " ")
		releases[route] = release
	}
	return releases
})

func changeOf(s *api.Surface, area *api.Area, route api.Route) string {
	release, isReleased := firstReleases()[s.Name+" "+routeName(area, route)]
	if isReleased {
		return "Added in " + release
	}
	return "Added in this version"
}

func changelog(v *Visit) (Content, error) {
	return v.bySurface(Content{
		Headline: "This node runs Coffer " + programName(fsm.ReleaseOf(fsm.NewestVersion), v.console.Version), Lead: "This page shows which release added each API route.",
	}, func(s *api.Surface) ([]Block, error) {
		routes := map[[2]string][]string{}
		for area, route := range published(s) {
			change := [2]string{changeOf(s, area, route), area.Tag}
			routes[change] = append(routes[change], routeName(area, route))
		}
		newestFirst := func(a, b [2]string) int { return cmp.Or(cmp.Compare(b[0], a[0]), cmp.Compare(a[1], b[1])) }
		table := Table{Columns: []Column{Main("Route group"), State("Change"), Free("Routes")}}
		for _, change := range slices.SortedFunc(maps.Keys(routes), newestFirst) {
			table.Add(change[1], change[0], routeList(routes[change]))
		}
		return []Block{table}, nil
	})
}

// programName formats the release and the commit of a build as "release (commit)". If one is unknown, it returns the other.
func programName(release, version string) string {
	if release == "" || version == "" {
		return release + version
	}
	return release + " (" + version + ")"
}
