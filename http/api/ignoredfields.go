package api

import (
	"maps"
	"slices"
	"strings"
	"sync"
)

// The bounds of IgnoredFields. Clients choose the names, and one of them must not crowd out the other routes.
const (
	maxIgnoredOfRoute = 8
	maxIgnoredName    = 80 // bytes
)

// IgnoredFields remembers which unknown fields the routes of RefuseUnknown have let pass before the upgrade is finalized.
// It has only names, never values, and only in memory. The zero value is ready for use, and nil remembers nothing.
type IgnoredFields struct {
	mu      sync.Mutex
	byRoute map[string][]string
}

func (i *IgnoredFields) add(route string, names []string) {
	if i == nil {
		return
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.byRoute == nil {
		i.byRoute = map[string][]string{}
	}
	for _, name := range names {
		name = name[:min(len(name), maxIgnoredName)] // It is percent-encoded, so this cuts no character.
		if known := i.byRoute[route]; len(known) < maxIgnoredOfRoute && !slices.Contains(known, name) {
			i.byRoute[route] = append(known, name)
		}
	}
}

// List returns a text for each route, such as "POST /api/qpaynet/transfer with capture, ?amount", sorted.
func (i *IgnoredFields) List() (texts []string) {
	if i == nil {
		return nil
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	for _, route := range slices.Sorted(maps.Keys(i.byRoute)) {
		texts = append(texts, route+" with "+strings.Join(i.byRoute[route], ", "))
	}
	return texts
}
