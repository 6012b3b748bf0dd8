package variables

import (
	"cmp"
	"errors"
	"math"
	"os"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"

	"github.com/dustin/go-humanize"
)

// FileVariable names the configuration file where no flag does.
const FileVariable = "COFFER_CONFIG"

// Export puts the entries into the environment of this process, where flags, settings, secrets
// and child processes find them. A variable that is set already wins, under any of its names.
// It describes the entries that are unknown or overridden, and keeps only the others.
func (f *File) Export(names Names) (unknown, overridden []string) {
	unknown, overridden = f.Resolve(names, os.LookupEnv)
	for _, e := range f.Entries {
		if apply, err := forRuntime(e); err == nil {
			apply()
		}
		if err := os.Setenv(e.Name, e.Value); err != nil {
			f.Mistakes = append(f.Mistakes, f.at(e.Line, "%s %v", e.Name, err))
		}
	}
	return unknown, overridden
}

// Resolve is Export without its effect on the process, for any environment.
func (f *File) Resolve(names Names, lookup func(string) (string, bool)) (unknown, overridden []string) {
	f.relocate()
	f.Entries = slices.DeleteFunc(f.Entries, func(e Entry) bool {
		winner := slices.IndexFunc(names[e.Name], func(name string) bool {
			text, set := lookup(name)
			return set && (name == e.Name || text != "")
		})
		inherited, _ := lookup(e.Name)
		switch {
		case e.Name == FileVariable:
			f.Mistakes = append(f.Mistakes, f.at(e.Line, "%s cannot be set in a configuration file: remove this line", e.Name))
		case names[e.Name] == nil:
			unknown = append(unknown, f.at(e.Line, "%s", names.unknown(e.Name)))
		case winner < 0:
			_, err := forRuntime(e)
			if err != nil {
				f.Mistakes = append(f.Mistakes, f.at(e.Line, "%s %v", e.Name, err))
			}
			return false
		case names[e.Name][winner] != e.Name || inherited != e.Value:
			overridden = append(overridden, f.at(e.Line, "%s is not used, because the environment variable %s is set and overrides this line", e.Name, names[e.Name][winner]))
		}
		return true
	})
	return unknown, overridden
}

var memoryLimit = regexp.MustCompile(`^\d+(B|[KMGT]iB)?$`)

// forRuntime checks an entry, and returns what applies it if it is one of the variables that Go has read before the program began.
func forRuntime(e Entry) (apply func(), err error) {
	number, err := strconv.ParseInt(e.Value, 10, 32)
	switch {
	case e.Value == "":
	case e.Name == "GOMAXPROCS" && (err != nil || number < 1 || number > 1024):
		return nil, errors.New("is not a number from 1 to 1024")
	case e.Name == "GOMAXPROCS":
		return func() { runtime.GOMAXPROCS(int(number)) }, nil
	case e.Name == "GOGC" && e.Value == "off":
		return func() { debug.SetGCPercent(-1) }, nil
	case e.Name == "GOGC" && err != nil:
		return nil, errors.New("is neither a number nor off")
	case e.Name == "GOGC":
		return func() { debug.SetGCPercent(int(number)) }, nil
	case e.Name == "GOMEMLIMIT" && e.Value != "off":
		bytes, err := humanize.ParseBytes(e.Value)
		if err != nil || bytes > math.MaxInt64 || !memoryLimit.MatchString(e.Value) {
			return nil, errors.New("is neither a size such as 512MiB nor off")
		}
		return func() { debug.SetMemoryLimit(int64(bytes)) }, nil
	}
	return func() {}, nil
}

var subject = regexp.MustCompile(`--[a-z][a-z-]+|\b[A-Z][A-Z0-9_]+\b`)

// Locate puts path and line before a message about a variable or a flag that the file has set.
// Flags gives the variables of each flag that is not on the command line. The message is about the
// first of them that it names.
func (f *File) Locate(message string, names Names, flags map[string][]string) string {
	for _, word := range subject.FindAllString(strings.ReplaceAll(message, "HOST:PORT", ""), -1) {
		for _, name := range slices.Concat(flags[word], names[word]) {
			text := message
			if !strings.Contains(message, name) {
				text = name + ": " + message
			}
			if e := f.entry(name); e != nil {
				return f.at(e.Line, "%s", text)
			}
			if os.Getenv(name) != "" {
				return text
			}
		}
	}
	return message
}

// InOrder sorts messages by the line that they name. The others follow, in the order that they had.
func (f *File) InOrder(messages []string) []string {
	line := func(message string) int {
		digits, _, _ := strings.Cut(strings.TrimPrefix(message, f.Path+":"), ":")
		if number, err := strconv.Atoi(digits); err == nil {
			return number
		}
		return math.MaxInt
	}
	return slices.SortedStableFunc(slices.Values(messages), func(a, b string) int { return cmp.Compare(line(a), line(b)) })
}
