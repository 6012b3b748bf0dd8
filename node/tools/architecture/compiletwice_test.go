package architecture

import (
	"slices"
	"strings"
	"testing"
)

// maxCompiledTwice is how many other packages Go may compile a second time for the tests of one folder.
const maxCompiledTwice = 5

// importedFolders returns the folders of this module that a file imports.
func importedFolders(s source) []string {
	var folders []string
	for _, spec := range s.file.Imports {
		folder, isOurs := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), "coffer/")
		if isOurs {
			folders = append(folders, folder)
		}
	}
	return folders
}

// reachable returns some folders together with all that they import, directly or not.
func reachable(imports map[string][]string, from ...string) map[string]bool {
	seen := map[string]bool{}
	for queue := slices.Clone(from); len(queue) > 0; queue = queue[1:] {
		if !seen[queue[0]] {
			seen[queue[0]] = true
			queue = append(queue, imports[queue[0]]...)
		}
	}
	return seen
}

// Tests in package x make a second copy of x. Go then compiles anew whatever lies between x and the tests in x_test.
func TestNoFolderOfTestsMakesGoCompileTheProgramTwice(t *testing.T) {
	product := map[string][]string{}
	external := map[string][]string{}
	hasInternal := map[string]bool{}
	for _, s := range sources(t) {
		switch {
		case !s.test:
			product[s.folder] = append(product[s.folder], importedFolders(s)...)
		case strings.HasSuffix(s.file.Name.Name, "_test"):
			external[s.folder] = append(external[s.folder], importedFolders(s)...)
		default:
			hasInternal[s.folder] = true
		}
	}
	for folder := range hasInternal {
		twice := 0
		for other := range reachable(product, external[folder]...) {
			if other != folder && reachable(product, other)[folder] {
				twice++
			}
		}
		if twice > maxCompiledTwice {
			t.Errorf("%s mixes internal and external tests, so %d packages compile twice: give the external ones a folder", folder, twice)
		}
	}
}
