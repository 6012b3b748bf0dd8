// Package variables knows the variables that configure the program. It reads them from a
// configuration file, and finds the names that are misspelt.
package variables

import (
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"unicode"
)

// The limits of a configuration file.
const (
	maxFileBytes  = 1 << 20
	maxValueBytes = 64 << 10
	maxEntries    = 1000
	maxMistakes   = 100
)

// Entry is one assignment. Line is where it begins, counted from 1.
type Entry struct {
	Name, Value string
	Line        int
}

// File is a configuration file. Its mistakes and warnings begin with path and line, and quote no value.
type File struct {
	Path     string
	Entries  []Entry  // each name once, with its last value
	Mistakes []string // lines that could not be read
	Warnings []string // lines that may not mean what their author thinks

	source string // as it was saved
}

// Read reads and parses a file, which may be a pipe.
func Read(path string) (*File, error) {
	source, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	data, err := io.ReadAll(io.LimitReader(source, maxFileBytes+1))
	if err := errors.Join(err, source.Close()); err != nil {
		return nil, err
	}
	return Parse(path, data), nil
}

var (
	assignment = regexp.MustCompile(`^(?:export[\s\pZ]+)?([\pL\pN_.-]{1,100})[\s\pZ]*=`)
	// shellOnly matches the commands by which a shell script exports what it assigns.
	shellOnly = regexp.MustCompile(`^(set [-+][a-z]+( allexport)?|export( [A-Z][A-Z0-9_]*)+)$`)
	firstName = regexp.MustCompile(`^(?:export )?([A-Z]+(?:_[A-Z0-9]+)+)(?:[\s:]|$)`)
)

// Parse reads lines of NAME=value, as systemd's EnvironmentFile and a shell have them.
// It expands nothing, and goes on after a mistake so that all of them are reported at once.
func Parse(path string, data []byte) *File {
	f := &File{Path: path, source: string(data)}
	lines, err := splitLines(data)
	if len(data) > maxFileBytes {
		err = errors.New("the file is larger than 1 MiB, which is too large for a configuration file")
	}
	if err != nil {
		f.Mistakes = []string{fmt.Sprintf("%s: %v", path, err)}
		return f
	}
	for i, assigned := 0, 0; i < len(lines); i++ {
		line, _ := toUTF8(lines[i])
		line = strings.TrimFunc(line, isBlank)
		if line == "" || line[0] == '#' || line[0] == ';' || shellOnly.MatchString(line) {
			continue
		}
		if assigned++; assigned > maxEntries || len(f.Mistakes) == maxMistakes {
			f.Mistakes = append(f.Mistakes, f.at(i+1, "the rest of the file is not read, because the limit of %d entries or %d mistakes is reached", maxEntries, maxMistakes))
			break
		}
		if found := assignment.FindStringSubmatch(line); found != nil {
			i += f.assign(found[1], i+1, lines[i:])
		} else if found := firstName.FindStringSubmatch(line); found != nil {
			f.Mistakes = append(f.Mistakes, f.at(i+1, "%s is not followed by =: write NAME=value", found[1]))
		} else {
			f.Mistakes = append(f.Mistakes, f.at(i+1, "this line is not NAME=value; a value of several lines needs quotes"))
		}
	}
	return f
}

// assign reads the entry that begins in the first of the lines, and returns how many further lines it takes.
func (f *File) assign(name string, number int, lines []string) int {
	v := value{secret: isSecret(name)}
	further, err := v.read(lines)
	if err != nil {
		f.Mistakes = append(f.Mistakes, f.at(number, "%s %v", shown(name), err))
		return further
	}
	for _, doubt := range v.doubts {
		f.Warnings = append(f.Warnings, f.at(number, "%s", doubt))
	}
	entry := Entry{name, string(v.text), number}
	if earlier := f.entry(name); earlier != nil {
		f.Warnings = append(f.Warnings, f.at(number, "%s is given twice, also in line %d: the last one counts", shown(name), earlier.Line))
		*earlier = entry
	} else {
		f.Entries = append(f.Entries, entry)
	}
	return further
}

// Value returns what the file gives a variable, or nothing.
func (f *File) Value(name string) string {
	if e := f.entry(name); e != nil {
		return e.Value
	}
	return ""
}

func (f *File) entry(name string) *Entry {
	for i := range f.Entries {
		if f.Entries[i].Name == name {
			return &f.Entries[i]
		}
	}
	return nil
}

func (f *File) at(line int, format string, values ...any) string {
	return fmt.Sprintf("%s:%d: %s", f.Path, line, fmt.Sprintf(format, values...))
}

// isBlank includes the invisible characters that editors and web pages leave behind.
func isBlank(c rune) bool { return unicode.IsSpace(c) || c == '\ufeff' || c == '\u200b' }

// shown hides a name that may be a stray line of a secret, since base64 ends with an equals sign.
func shown(name string) string {
	oneCase := name == strings.ToUpper(name) || name == strings.ToLower(name)
	if len(name) < 16 || oneCase && strings.ContainsAny(name, "_-") {
		return name
	}
	return "the text before ="
}
