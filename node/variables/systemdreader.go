package variables

import (
	"regexp"
	"strings"
)

var (
	// systemdGap matches what lies between two entries. In a comment a backslash escapes even the end of the line.
	systemdGap = regexp.MustCompile(`^([ \t\r\n]|[#;](?s:\\.|[^\r\n])*)*`)
	systemdKey = regexp.MustCompile(`^(.[^=\r\n]*)?`)
)

// systemdReader holds the text that is not read yet.
type systemdReader struct{ rest string }

// readAsSystemd returns every assignment that systemd 252 finds in an EnvironmentFile, also those with
// names that it drops afterwards. Later versions differ in ending a comment at a backslash too.
func readAsSystemd(text string) (entries []Entry) {
	r := systemdReader{text}
	line, counted := 1, 0
	for r.rest != "" {
		r.match(systemdGap)
		start := len(text) - len(r.rest)
		line += strings.Count(lineEnds.Replace(text[counted:start]), "\n")
		counted = start
		name := strings.TrimRight(r.match(systemdKey), " \t")
		if r.skip("=") {
			entries = append(entries, Entry{Name: name, Value: r.value(), Line: line})
		}
	}
	return entries
}

// value joins any number of quoted parts and one last part without quotes. Blanks between them are dropped.
func (r *systemdReader) value() string {
	var text strings.Builder
	for {
		r.rest = strings.TrimLeft(r.rest, " \t")
		switch {
		case r.skip("'"):
			quoted, rest, _ := strings.Cut(r.rest, "'")
			text.WriteString(quoted)
			r.rest = rest
		case r.skip(`"`):
			text.Write(r.doubleQuoted())
		default:
			text.Write(r.unquoted())
			return text.String()
		}
	}
}

func (r *systemdReader) doubleQuoted() (text []byte) {
	for r.rest != "" && !r.skip(`"`) {
		if !r.skip(`\`) {
			text = append(text, r.next()...)
			continue
		}
		escaped := r.next()
		switch escaped {
		case "\n", "":
		case `"`, `\`, "$", "`":
			text = append(text, escaped...)
		default:
			text = append(text, `\`+escaped...)
		}
	}
	return text
}

// unquoted reads to the end of the line. Quotes and # are text here, and a backslash before CRLF escapes only the CR.
func (r *systemdReader) unquoted() (text []byte) {
	kept := 0
	for r.rest != "" && r.rest[0] != '\r' && r.rest[0] != '\n' {
		escaped := r.skip(`\`)
		c := r.next()
		if c != "\r" && c != "\n" {
			text = append(text, c...)
		}
		if escaped || c != " " && c != "\t" {
			kept = len(text)
		}
	}
	return text[:kept]
}

// next takes one byte, or none at the end of the text.
func (r *systemdReader) next() string { return r.take(min(1, len(r.rest))) }

// match takes what a pattern matches at the beginning of the text.
func (r *systemdReader) match(pattern *regexp.Regexp) string {
	return r.take(len(pattern.FindString(r.rest)))
}

func (r *systemdReader) take(length int) string {
	taken := r.rest[:length]
	r.rest = r.rest[length:]
	return taken
}

// skip takes a prefix, and reports whether the text had it.
func (r *systemdReader) skip(prefix string) (found bool) {
	r.rest, found = strings.CutPrefix(r.rest, prefix)
	return found
}
