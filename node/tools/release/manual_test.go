package release

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// manual knows which names a release's manual shows. Only those are promised to programs.
type manual struct {
	text     string          // all pages
	words    map[string]bool // of all pages
	ofClient map[string]bool // the words of the code in docs/build, each in the form of clientSpelling
	ofJSON   map[string]bool // the words of the code in paragraphs that mention --json
	alarms   []string
}

var (
	manualWord = regexp.MustCompile(`[\w-]+`)
	manualCode = regexp.MustCompile("(?s)```.*?```|`[^`]+`")
	alarmRow   = regexp.MustCompile("(?m)^\\| `(\\w+)` \\|")
)

func pinnedManual(t *testing.T) *manual {
	pages := os.DirFS(unpack(t, filepath.Join(pinned, manualFixture)))
	m := &manual{words: map[string]bool{}, ofClient: map[string]bool{}, ofJSON: map[string]bool{}}
	check(t, fs.WalkDir(pages, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		page, err := fs.ReadFile(pages, path)
		m.addPage(path, string(page))
		return err
	}))
	return m
}

func (m *manual) addPage(path, page string) {
	page = strings.ReplaceAll(page, `\_`, "_") // Generated pages escape their underscores.
	m.text += page
	// The reference writes a flag and its negation as --[no-]flag.
	spelledOut := strings.ReplaceAll(page, "[no-]", "") + strings.ReplaceAll(page, "[no-]", "no-")
	for _, word := range manualWord.FindAllString(spelledOut, -1) {
		m.words[word] = true
	}
	if strings.HasPrefix(path, "docs/build/") {
		for _, word := range wordsOfCode(page) {
			m.ofClient[clientSpelling(word)] = true
		}
	}
	for paragraph := range strings.SplitSeq(page, "\n\n") {
		if strings.Contains(paragraph, "--json") && !strings.HasPrefix(paragraph, "|") {
			for _, word := range wordsOfCode(paragraph) {
				m.ofJSON[word] = true
			}
		}
	}
	if path == "docs/reference/alarms.md" {
		for _, row := range alarmRow.FindAllStringSubmatch(page, -1) {
			m.alarms = append(m.alarms, row[1])
		}
	}
}

func wordsOfCode(text string) []string {
	return manualWord.FindAllString(strings.Join(manualCode.FindAllString(text, -1), " "), -1)
}

// clientSpelling makes one word of captureHold, CaptureHold and capture_hold, because the manual gives a name for one language only.
func clientSpelling(name string) string { return strings.ToLower(strings.ReplaceAll(name, "_", "")) }

// hasPhrase reports whether some words stand in the manual, and not only as the beginning of a longer name.
func (m *manual) hasPhrase(phrase string) bool {
	for _, rest := range strings.Split(m.text, phrase)[1:] {
		if rest == "" || !manualWord.MatchString(rest[:1]) {
			return true
		}
	}
	return false
}

// showsOffered reports whether the manual has the names in a line of offeredFixture.
func (m *manual) showsOffered(line string) bool {
	kind, rest, _ := strings.Cut(line, " ")
	name, _, _ := strings.Cut(rest, " ")
	switch kind {
	case "command":
		return m.showsCommand(rest)
	case "setting":
		return m.words[name]
	case "variable": // The manual says that a variable can also be given as a file.
		return m.words[strings.TrimSuffix(name, "_FILE")] || m.words[name]
	case "metric":
		return m.words[name] || m.words[name+"_bucket"] || m.words[name+"_count"] || m.words[name+"_sum"]
	case "make":
		return m.hasPhrase(line)
	}
	return kind == "exit"
}

// showsCommand takes a text such as "serve: --data-dir reads COFFER_DATA_DIR".
func (m *manual) showsCommand(text string) bool {
	command, fact, _ := strings.Cut(text, ": ")
	flag, fact, _ := strings.Cut(fact, " ")
	if strings.HasPrefix(flag, "-") && !m.words[flag] {
		return false
	}
	variable, isVariable := strings.CutPrefix(fact, "reads ")
	if isVariable && !m.words[variable] {
		return false
	}
	return m.hasPhrase("coffer " + command)
}

// optionOrFunction finds the name in a line of clientsFixture that declares an option, or a function that is no method.
var optionOrFunction = regexp.MustCompile(
	`^(?:go field Config\.|go func |typescript member of (?:Config|Options): |typescript (?:async )?function |python \w+\.Options: |python \w+: def )(\w+)`)

// showsExported reports whether the manual shows a line of clientsFixture. It shows methods and their types as a whole,
// by saying that routes have methods and that bodies use the names of the API. Options and functions must be named.
func (m *manual) showsExported(line string) bool {
	name := optionOrFunction.FindStringSubmatch(line)
	return name == nil || m.ofClient[clientSpelling(name[1])]
}

// responseMember finds the last part of the path of a member in a line of breakingChanges.
var responseMember = regexp.MustCompile(": response-[\\w-]+: [^`]*`(?:[^`]*/)?(\\w+)`")

// showsChange reports whether a line of breakingChanges concerns the manual. That refers to the served documents for all
// routes and fields. It names no route of the admin API, but commands print its responses with --json.
func (m *manual) showsChange(document, line string) bool {
	if document != adminDocument {
		return true
	}
	member := responseMember.FindStringSubmatch(line)
	return member != nil && m.ofJSON[member[1]]
}

// linesWhere returns the lines for which a function is true.
func linesWhere(lines []string, isKept func(string) bool) []string {
	return slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return !isKept(line) })
}
