package manual

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	codeBlock   = regexp.MustCompile("(?ms)^```.*?^```$")
	link        = regexp.MustCompile(`\]\(([^):]+)\)`) // A colon marks a link to another site.
	heading     = regexp.MustCompile(`(?m)^#+ (.*)$`)
	punctuation = regexp.MustCompile(`[^\pL\pN _-]`)
)

// filesBelow lists the files in a folder of the repository and in all folders below it.
func filesBelow(t *testing.T, folder string) []string {
	t.Helper()
	var paths []string
	err := filepath.WalkDir(filepath.Join(root, folder), func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			paths = append(paths, path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return paths
}

// pages lists all pages of the manual.
func pages(t *testing.T) []string {
	t.Helper()
	paths := slices.DeleteFunc(filesBelow(t, "docs"), func(path string) bool { return filepath.Ext(path) != ".md" })
	if len(paths) == 0 {
		t.Fatal("docs has no pages")
	}
	return paths
}

// nameOf is the path of a file from the top of the repository.
func nameOf(path string) string { return strings.TrimPrefix(filepath.ToSlash(path), root+"/") }

func prose(t *testing.T, path string) string { return codeBlock.ReplaceAllString(read(t, path), "") }

// anchors lists the fragments that lead to the headings of a page, as GitHub forms them.
func anchors(t *testing.T, path string) (all []string) {
	for _, found := range heading.FindAllStringSubmatch(prose(t, path), -1) {
		all = append(all, strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(found[1]), ""), " ", "-"))
	}
	return all
}

func TestEveryLinkLeadsSomewhere(t *testing.T) {
	for _, path := range append(pages(t), filepath.Join(root, "README.md")) {
		for _, found := range link.FindAllStringSubmatch(prose(t, path), -1) {
			file, fragment, _ := strings.Cut(found[1], "#")
			target := path
			if file != "" {
				target = filepath.Join(filepath.Dir(path), file)
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s links to %s, which does not exist", nameOf(path), file)
			} else if fragment != "" && !slices.Contains(anchors(t, target), fragment) {
				t.Errorf("%s links to %s, which has no such heading", nameOf(path), found[1])
			}
		}
	}
}

func TestTheReadmeListsEveryPage(t *testing.T) {
	readme := read(t, filepath.Join(root, "README.md"))
	for _, path := range pages(t) {
		if name := nameOf(path); !strings.Contains(readme, "]("+name+")") {
			t.Errorf("README.md has no link to %s", name)
		}
	}
}
