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
	// mention matches the path of a page in the repository, in the Debian package, or in a script.
	mention = regexp.MustCompile(`(?:docs|/usr/share/doc/coffer|\$DOCS)/([\w/.-]+\.md)\b`)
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

// expectLink fails unless an index links to a page.
func expectLink(t *testing.T, index, page string) {
	t.Helper()
	for _, found := range link.FindAllStringSubmatch(prose(t, index), -1) {
		if filepath.Join(filepath.Dir(index), found[1]) == page {
			return
		}
	}
	t.Errorf("%s has no link to %s", nameOf(index), nameOf(page))
}

func TestEveryPageIsInTheIndexOfItsFolder(t *testing.T) {
	for _, page := range pages(t) {
		index := filepath.Join(filepath.Dir(page), "README.md")
		if page != index {
			expectLink(t, index, page)
		}
	}
}

func TestBothReadmesListEveryFolder(t *testing.T) {
	entries, err := os.ReadDir(filepath.Join(root, "docs"))
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		if entry.IsDir() {
			index := filepath.Join(root, "docs", entry.Name(), "README.md")
			expectLink(t, filepath.Join(root, "README.md"), index)
			expectLink(t, filepath.Join(root, "docs", "README.md"), index)
		}
	}
}

func TestEveryPageThatIsNamedByItsPathExists(t *testing.T) {
	// The fixtures of earlier releases are left out, because they never change.
	const sources = "main.go main_test.go Makefile README.md cluster docs fsm http ledgerchain node snapshot store testdata/api testdata/script"
	mentions := 0
	for source := range strings.FieldsSeq(sources) {
		for _, path := range filesBelow(t, source) {
			text := read(t, path)
			if !strings.Contains(text, ".md") {
				continue // This is much faster than the regular expression.
			}
			for _, found := range mention.FindAllStringSubmatch(text, -1) {
				mentions++
				if _, err := os.Stat(filepath.Join(root, "docs", found[1])); err != nil {
					t.Errorf("%s names %s, which does not exist", nameOf(path), found[0])
				}
			}
		}
	}
	if mentions == 0 {
		t.Error("no file names a page")
	}
}
