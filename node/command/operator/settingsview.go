package operator

import (
	"cmp"
	"io"
	"strings"

	"coffer/http/admin"
	"coffer/node/display"
	"coffer/store/visible"
)

// wrapSettings prints a paragraph for each setting, because their table is wider than any terminal. It prefers
// the neutral names, and leaves out the settings of APIs that are switched off.
func wrapSettings(all []admin.Setting, width int, out io.Writer) error {
	const indent = 4
	var text strings.Builder
	for _, s := range all {
		if s.Unused {
			continue
		}
		text.WriteString(display.Wrap(cmp.Or(s.Alias, s.Name)+" = "+cmp.Or(s.Value, "(empty)"), width, 0, 2*indent))
		text.WriteString(display.Wrap(s.Doc, width, indent, indent))
		if s.Origin != "default" {
			text.WriteString(display.Wrap("Set by "+s.Origin+". Default: "+cmp.Or(s.Default, "(empty)"), width, indent, indent))
		}
		if s.Danger != "" {
			text.WriteString(display.Wrap("Dangerous: "+s.Danger, width, indent, indent))
		}
	}
	_, err := visible.WriteLines(out, text.String())
	return err
}
