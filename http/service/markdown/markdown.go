// Package markdown turns published texts into what is safe to show. Raw HTML is dropped
// before a text is stored, and what is rendered is sanitised again.
package markdown

import (
	"bytes"
	"html/template"

	"github.com/microcosm-cc/bluemonday"
	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
)

var (
	tables    = extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))
	converter = goldmark.New(goldmark.WithExtensions(tables, extension.Strikethrough))
	policy    = newPolicy()
)

func newPolicy() *bluemonday.Policy {
	p := bluemonday.UGCPolicy().AllowURLSchemes("tel").RequireNoFollowOnLinks(false)
	return p.AllowAttrs("start").Matching(bluemonday.Integer).OnElements("ol") // clauses keep their numbers
}

// HTML renders Markdown. The result is safe for any source; its cost is bounded for what has passed Clean.
func HTML(source string) template.HTML {
	var rendered bytes.Buffer
	_ = converter.Convert([]byte(source), &rendered) // a buffer takes everything
	return template.HTML(policy.SanitizeReader(&rendered).String())
}
