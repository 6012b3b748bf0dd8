package architecture

import (
	"path"
	"slices"
	"strings"
	"testing"
)

// sharedHTTPFolders are the folders of http beside those of the APIs.
var sharedHTTPFolders = list("admin api console contract service")

func TestHTTPHasAFolderForEachAPIAndFiveThatTheyShare(t *testing.T) {
	m := readModule(t)
	for _, s := range sources(t) {
		rest, isBelow := strings.CutPrefix(s.folder, "http/")
		name, _, _ := strings.Cut(rest, "/")
		if isBelow && !slices.Contains(sharedHTTPFolders, name) && m.surfaceOf(importPath(s.folder)) == "" {
			t.Errorf("%s belongs to no API: move it to http/service, or to http/api if every request needs it", s.path)
		}
	}
}

// A newcomer who guesses a folder reads its comment first, also where that folder only holds other folders.
func TestEveryFolderWithCodeHasAPackageComment(t *testing.T) {
	hasComment := map[string]bool{}
	folders := map[string]bool{}
	for _, s := range sources(t) {
		hasComment[s.folder] = hasComment[s.folder] || s.file.Doc != nil
		for folder := s.folder; !s.test && folder != "" && folder != "."; folder = path.Dir(folder) {
			folders[folder] = true
		}
	}
	for folder := range folders {
		if !hasComment[folder] {
			t.Errorf("%s has no package comment that says what belongs there", folder)
		}
	}
}
