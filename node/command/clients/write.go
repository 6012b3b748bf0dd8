package clients

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"coffer/node/exit"
)

// language says how the package of one language is written and installed.
type language struct {
	files func() (Files, error)
	// home is the folder below the target that the package has to itself.
	home string
	// The file marker of home has the text mark if an earlier run has written the package there.
	marker, mark string
	// install returns the words of the command that installs the package in a directory.
	install func(dir string) []string
}

func (r Release) languages() map[string]language {
	withNpm := func(dir string) []string { return []string{"npm", "install", "--no-audit", dir} }
	return map[string]language{
		"go": {
			files: func() (Files, error) { return r.ForGo(), nil }, marker: "go.mod", mark: "module " + goModule + "\n",
			install: func(dir string) []string {
				return []string{"go", "mod", "edit", "-require", goModule + "@v0.0.0", "-replace", goModule + "=" + dir}
			},
		},
		"typescript": {
			files: func() (Files, error) { return r.ForTypeScript(), nil }, marker: "package.json", mark: `"name": "coffer-ledger",`,
			install: withNpm,
		},
		"aevion": {
			files: func() (Files, error) { return r.ForAEVION(), nil }, marker: "package.json", mark: `"name": "coffer-aevion",`,
			install: withNpm,
		},
		"python": {
			files: r.ForPython, home: "coffer_ledger", marker: "__init__.py", mark: "The client of Coffer's ledger API",
			install: func(dir string) []string {
				return []string{"python3", "-m", "pip", "install", "--no-index", dir + "/" + r.WheelName()}
			},
		},
	}
}

// Write writes the package for go, typescript, python or aevion into a directory, and returns the words of the command that
// installs it from the working directory. It replaces the package of an earlier run, and refuses to mix one with other files.
func (r Release) Write(name, dir string) (install []string, err error) {
	l, known := r.languages()[name]
	if !known || dir == "" {
		return nil, exit.Usage{Err: errors.New("give a client (go, typescript, python or aevion) and a directory to write it to")}
	}
	if err := l.checkHome(filepath.Join(dir, l.home)); err != nil {
		return nil, err
	}
	files, err := l.files()
	if err != nil {
		return nil, err
	}
	// The marker comes first, so that a run which was cut short can be repeated.
	marker := filepath.ToSlash(filepath.Join(l.home, l.marker))
	if err := writeFile(filepath.Join(dir, marker), files[marker]); err != nil {
		return nil, err
	}
	delete(files, marker)
	for path, content := range files {
		if err := writeFile(filepath.Join(dir, path), content); err != nil {
			return nil, err
		}
	}
	return l.install(asPath(dir)), nil
}

func (l *language) checkHome(home string) error {
	entries, err := os.ReadDir(home)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return exit.Usage{Err: fmt.Errorf("the client needs a directory: %w", err)}
	}
	marker, _ := os.ReadFile(filepath.Join(home, l.marker)) // Without it, the files are somebody else's.
	if len(entries) > 0 && !bytes.Contains(marker, []byte(l.mark)) {
		return exit.Refused("%s has other files, and the client needs a directory of its own: name a new one, such as coffer-ledger", home)
	}
	return nil
}

func writeFile(path string, content []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil { //nolint:gosec // These are public sources.
		return err
	}
	return os.WriteFile(path, content, 0o644) //nolint:gosec // These are public sources.
}

// asPath writes a directory so that npm and go take it for a path, and not for the name of a package.
func asPath(dir string) string {
	clean := filepath.ToSlash(filepath.Clean(dir))
	if filepath.IsAbs(dir) || clean == "." || clean == ".." || strings.HasPrefix(clean, "../") {
		return clean
	}
	return "./" + clean
}
