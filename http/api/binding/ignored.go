package binding

import (
	"net/url"
	"slices"
	"strings"
)

// The bounds of Ignored, in bytes. Proxies refuse an answer whose headers exceed a few thousand.
const (
	maxNameLength = 64
	maxIgnored    = 1024
)

// elided stands for the end of a name, or for further names.
const elided = "..."

// Ignored names the unknown members of a body, each once and in the order of the body:
// capture, payee.bic, transfers[].capture. The names are percent-encoded, so they hold
// only visible ASCII and no comma. If they do not all fit, the last one is "...".
type Ignored []string

// String is the list as the value of a header field.
func (i Ignored) String() string { return strings.Join(i, ", ") }

// ignore notes the member whose name was just read.
func (r *Reading) ignore() {
	if len(r.Ignored) > 0 && r.Ignored[len(r.Ignored)-1] == elided {
		return
	}
	path, level := "", 0
	for name := range r.StackPointer().Tokens() {
		level++
		if kind, _ := r.StackIndex(level); kind == '[' {
			path += "[]"
		} else {
			path += "." + escapeName(name)
		}
	}
	r.Ignored = r.Ignored.with(path[1:])
}

// WithParameter adds an unknown parameter of the query, as in ?amount.
func (i Ignored) WithParameter(name string) Ignored { return i.with("?" + escapeName(name)) }

func (i Ignored) with(path string) Ignored {
	switch {
	case slices.Contains(i, path), len(i) > 0 && i[len(i)-1] == elided:
		return i
	case len(i.String())+len(path)+len(", , "+elided) > maxIgnored:
		return append(i, elided)
	}
	return append(i, path)
}

// escapeName leaves nothing in a name that has a meaning in a header or in a path of members.
func escapeName(name string) string {
	switch {
	case name == "":
		return `""`
	case len(name) > maxNameLength:
		return escapeName(strings.ToValidUTF8(name[:maxNameLength], "")) + elided
	}
	return strings.ReplaceAll(url.PathEscape(name), ".", "%2E")
}
