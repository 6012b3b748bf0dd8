package console

import (
	"slices"
	"testing"
)

func TestAPageFollowsTheOneThatItNames(t *testing.T) {
	c := &Console{pages: []Page{{Path: ""}, {Path: "/a"}, {Path: "/b"}}}
	c.add([]Page{{Path: "/last"}, {Path: "/a1", After: "/a"}, {Path: "/a2", After: "/a1"}, {Path: "/lost", After: "/missing"}})
	var paths []string
	for _, p := range c.pages {
		paths = append(paths, p.Path)
	}
	if want := []string{"", "/a", "/a1", "/a2", "/b", "/last", "/lost"}; !slices.Equal(paths, want) {
		t.Errorf("the pages are %q, want %q", paths, want)
	}
}
