package variables

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// value reads what follows an equals sign.
type value struct {
	secret bool

	text   []byte
	kept   int  // length of text without the unquoted blanks at its end
	quote  rune // that is open, or 0
	quoted bool // the value begins with a quote; in any other value quotes are text, as for systemd
	begun  bool
	doubts []string
}

var (
	// nextEntry and secondEntry keep a value from swallowing another entry, which may be a secret.
	nextEntry   = regexp.MustCompile(`^\s*(export\s+)?[A-Z]+(_[A-Z0-9]+)+\s*=`)
	secondEntry = regexp.MustCompile(`^[A-Z]+(_[A-Z0-9]+)+=`)
	expansion   = regexp.MustCompile("^(`|\\$[\\w{(])")
)

// read takes the value that begins in the first line, and returns how many further lines belong to it.
func (v *value) read(lines []string) (further int, err error) {
	for ; ; further++ {
		line, guessed := toUTF8(lines[further])
		if guessed {
			v.doubt("the value is not UTF-8, and is read as Windows-1252: save the file as UTF-8")
		}
		if further == 0 {
			_, line, _ = strings.Cut(line, "=")
		}
		continued, err := v.readLine(line)
		ends := further+1 == len(lines) || nextEntry.MatchString(lines[further+1])
		switch {
		case err != nil:
			return further, err
		case v.kept > maxValueBytes:
			return further, errors.New("is longer than 64 KiB")
		case ends && v.quote != 0:
			return further, errors.New("has a quote that is not closed")
		case ends && continued && further+1 < len(lines):
			return further, errors.New("ends with a backslash, which would join the next line to it: remove the backslash")
		case v.quote != 0 && !continued:
			v.add('\n')
		case ends || !continued:
			v.text = v.text[:v.kept]
			return further, nil
		}
	}
}

// readLine reports whether the line ends with a backslash that continues it.
func (v *value) readLine(line string) (continued bool, err error) {
	escaped, afterBlank := false, false
	for i, c := range line {
		switch {
		case escaped:
			v.addEscaped(c)
			escaped = false
		case v.quote != 0 && c == v.quote:
			v.quote = 0
		case v.quote == '\'':
			v.add(c)
		case c == '\\':
			escaped = true
		case v.quote == 0 && isBlank(c):
			if afterBlank = true; v.begun {
				v.text = utf8.AppendRune(v.text, c)
			}
			continue
		case v.quote == 0 && afterBlank && c == '#':
			return false, v.comment(line[i+1:])
		case v.quote == 0 && afterBlank && secondEntry.MatchString(line[i:]):
			return false, errors.New("has a second entry in its line: put each NAME=value on its own line, or quote the value")
		case v.quote == 0 && (c == '"' || c == '\'') && (v.quoted || !v.begun):
			v.quote, v.quoted, v.begun, v.kept = c, true, true, len(v.text)
		case !v.begun && strings.ContainsRune("“”„‘’", c):
			return false, errors.New(`begins with a typographic quote: write " or '`)
		default:
			if (c == '$' || c == '`') && expansion.MatchString(line[i:]) {
				v.doubt("$ and ` are taken literally by Coffer, but a shell would expand them: put the value in single quotes, so that both read it alike")
			}
			v.add(c)
		}
		afterBlank = false
	}
	return escaped, nil
}

// comment ends a value as a shell does. A secret is not cut where the rest may belong to it.
func (v *value) comment(rest string) error {
	if v.secret && !v.quoted && strings.IndexFunc(rest, isBlank) != 0 {
		return errors.New("has a # after a space: quote the value, or give the comment a line of its own")
	}
	v.doubt("the # begins a comment: give the comment a line of its own, or quote a value that has a #")
	return nil
}

func (v *value) addEscaped(c rune) {
	switch {
	case v.quote == '"' && !strings.ContainsRune("\"\\$`", c):
		v.add('\\')
	case unicode.IsLetter(c) || unicode.IsDigit(c):
		v.doubt("a backslash outside quotes is dropped: to keep it, put the value in single quotes")
	}
	v.add(c)
}

func (v *value) add(c rune) {
	v.text = utf8.AppendRune(v.text, c)
	v.kept, v.begun = len(v.text), true
}

func (v *value) doubt(text string) {
	if !slices.Contains(v.doubts, text) {
		v.doubts = append(v.doubts, text)
	}
}
