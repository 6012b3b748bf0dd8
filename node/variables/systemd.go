package variables

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// SystemdDifferences describes each entry that a unit with EnvironmentFile= would not hand to the node as Coffer
// reads it. It describes none in a file with mistakes, whose entries are in doubt anyway. Call it before Export.
func (f *File) SystemdDifferences() []string {
	if len(f.Mistakes) > 0 {
		return nil
	}
	if strings.Contains(f.source, "\x00") {
		return []string{f.Path + ": systemd does not start a service with a file in UTF-16: save it as UTF-8"}
	}
	theirs := map[string]Entry{}
	for _, e := range readAsSystemd(f.source) {
		if !systemdTakes(e.Name) || !systemdTakes(e.Value) {
			return []string{f.at(e.Line, "systemd does not start a service with this line, which is not text in UTF-8: save the file as UTF-8")}
		}
		if systemdName.MatchString(e.Name) {
			theirs[e.Name] = e
		}
	}
	lines := strings.Split(lineEnds.Replace(f.source), "\n")
	var found []string
	for _, ours := range f.Entries {
		other, read := theirs[ours.Name]
		delete(theirs, ours.Name)
		switch {
		case read && other.Value == ours.Value:
		case other.Line == ours.Line:
			found = append(found, f.at(ours.Line, "systemd would read a different value for %s than Coffer does: %s", shown(ours.Name), adviceOnValue(lines[ours.Line-1])))
		default:
			found = append(found, f.at(ours.Line, "systemd ignores %s %s", shown(ours.Name), whyIgnored(lines[:ours.Line])))
		}
	}
	for _, e := range theirs {
		found = append(found, f.at(e.Line, "systemd reads an entry in this line, which Coffer takes as part of the value before it: check the quotes and backslashes in the lines above"))
	}
	slices.Sort(found)
	return f.InOrder(found)
}

var (
	systemdName = regexp.MustCompile(`^[A-Za-z_]\w*$`)
	exported    = regexp.MustCompile(`export[\s\pZ]+[^\s\pZ]`)
	// continuedComment matches a comment whose last backslash is not itself escaped.
	continuedComment = regexp.MustCompile(`^\s*[#;](\\.|[^\\])*\\$`)
)

// systemdTakes tells UTF-8 as systemd has it, which is without Unicode's noncharacters.
func systemdTakes(text string) bool {
	isNoncharacter := func(c rune) bool { return unicode.Is(unicode.Noncharacter_Code_Point, c) }
	return utf8.ValidString(text) && !strings.ContainsFunc(text, isNoncharacter)
}

// whyIgnored gives cause and cure for the entry in the last of the lines.
func whyIgnored(lines []string) string {
	name, _, _ := strings.Cut(lines[len(lines)-1], "=")
	switch {
	case exported.MatchString(name):
		return "because of the word export: begin the line with the name"
	case strings.HasPrefix(name, "\ufeff"):
		return "because of a byte order mark: save the file as UTF-8 without one"
	case strings.ContainsFunc(name, isInvisible):
		return "because of an invisible character beside the name, such as a no-break space: type the line again"
	case !systemdName.MatchString(strings.TrimSpace(name)):
		return "because a variable name may have only letters from A to Z, digits and _"
	case len(lines) > 1 && continuedComment.MatchString(lines[len(lines)-2]):
		return "before version 254, because the comment above ends with a backslash: remove the backslash"
	}
	return "because it takes the line as part of an earlier one: look above for a quote or a backslash"
}

// adviceOnValue gives the cure for the value that begins in a line.
func adviceOnValue(line string) string {
	if strings.ContainsFunc(line, isInvisible) {
		return "the line has an invisible character, such as a no-break space, so type it again"
	}
	return "put the whole value in one pair of quotes with nothing after it, and end the lines of the file with LF"
}

// isInvisible tells the characters that are blanks to Coffer and text to systemd.
func isInvisible(c rune) bool { return (isBlank(c) || c == '\x1a') && c != ' ' && c != '\t' }
