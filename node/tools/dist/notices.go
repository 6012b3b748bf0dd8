package main

import (
	_ "embed"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

//go:embed notices.txt
var preface string

var licenceName = regexp.MustCompile(`^(?i:licen[cs]e|copying|notice|patents)([-.].*)?$`)

// plainSpace replaces the white space that coffer version --notices would print as escapes.
var plainSpace = strings.NewReplacer("\r", "", "\f", "", "\t", "    ")

// notices holds the licence texts of all that is linked. A package without one is an error.
func (r release) notices() ([]byte, error) {
	linked, err := r.linked()
	if err != nil {
		return nil, err
	}
	texts := tree{}
	for _, line := range linked {
		fields := strings.Split(line, "\t")
		if err := texts.addLicences(fields[0], fields[1], fields[2]); err != nil {
			return nil, err
		}
	}
	out := []byte(preface)
	firstWith := map[string]string{}
	for _, name := range texts.paths() {
		text := plainSpace.Replace(string(texts[name].content))
		if first, isRepeated := firstWith[text]; isRepeated {
			text = "The same text as " + first + " above.\n"
		} else {
			firstWith[text] = name
		}
		out = fmt.Appendf(out, "\n======== %s\n\n%s", name, text)
	}
	return out, nil
}

// linked has a line for each package, and one for Go: module, its directory, that of the package.
func (r release) linked() ([]string, error) {
	const format = "{{with .Module}}{{.Path}}{{with .Version}}@{{.}}{{end}}\t{{.Dir}}\t{{$.Dir}}{{end}}"
	toolchain, err := r.runGo(r.architectures[0], "env", "GOROOT", "GOROOT")
	if err != nil {
		return nil, err
	}
	lines := []string{"Go\t" + strings.ReplaceAll(toolchain, "\n", "\t")}
	for _, architecture := range r.architectures {
		listed, err := r.runGo(architecture, "list", "-deps", "-f", format, ".")
		if err != nil {
			return nil, err
		}
		lines = append(lines, strings.Split(listed, "\n")...)
	}
	slices.Sort(lines)
	return slices.Compact(lines), nil
}

// addLicences collects from the directory of a package up to the root of its module.
func (t tree) addLicences(module, root, dir string) error {
	found := false
	for ; len(dir) >= len(root); dir = filepath.Dir(dir) {
		entries, err := os.ReadDir(dir)
		if err != nil {
			return err
		}
		for _, entry := range entries {
			if entry.IsDir() || !licenceName.MatchString(entry.Name()) || path.Ext(entry.Name()) == ".go" {
				continue
			}
			found = true
			if err := t.add(module+filepath.ToSlash(dir[len(root):]), 0o644, os.DirFS(dir), entry.Name()); err != nil {
				return err
			}
		}
	}
	if !found {
		return fmt.Errorf("%s has no licence text in %s", module, root)
	}
	return nil
}
