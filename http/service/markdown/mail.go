package markdown

import (
	"crypto/rand"
	"fmt"
	"html/template"
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/net/html"

	"coffer/fsm/product/virtuoz/content"
)

// Mail is a template that is filled in.
type Mail struct {
	Subject, Text string
	HTML          template.HTML
}

var (
	// standIn holds the place of a variable while Markdown is rendered. No author can guess it.
	standIn = rand.Text()
	// beacon is an image whose address would tell a value to its host, without a click.
	beacon     = regexp.MustCompile(`<img src="[^"]*` + standIn + `[^>]*>`)
	blankLines = regexp.MustCompile(`\n{3,}`)
)

// Fill writes a mail. Values go in after rendering, so none is read as Markdown or HTML.
func Fill(t content.Content, values map[string]string) Mail {
	var plain, escaped []string
	rendered := string(HTML(content.Fill(t.Body, func(name string) string {
		place := fmt.Sprintf("%s%dX", standIn, len(plain))
		plain, escaped = append(plain, place, values[name]), append(escaped, place, html.EscapeString(values[name]))
		return place
	})))
	filled := strings.NewReplacer(escaped...).Replace(beacon.ReplaceAllString(rendered, ""))
	return Mail{
		Subject: Subject(t.Title, values), Text: strings.NewReplacer(plain...).Replace(plainText(rendered)),
		HTML: template.HTML(policy.Sanitize(filled)), // a value may have become the scheme of a link
	}
}

// Subject fills in a subject, which stays one line.
func Subject(subject string, values map[string]string) string {
	filled := content.Fill(subject, func(name string) string { return values[name] })
	return strings.Join(strings.FieldsFunc(filled, unicode.IsControl), " ")
}

// plainText is rendered HTML for readers without it. A link is followed by its address.
func plainText(rendered string) string {
	var out strings.Builder
	var address string
	for tokens := html.NewTokenizer(strings.NewReader(rendered)); tokens.Next() != html.ErrorToken; {
		switch t := tokens.Token(); {
		case t.Type == html.TextToken:
			out.WriteString(t.Data)
		case t.Type == html.StartTagToken && t.Data == "li":
			out.WriteString("- ")
		case t.Data == "a" && len(t.Attr) > 0 && t.Attr[0].Key == "href":
			address = t.Attr[0].Val
		case t.Data == "a":
			if !strings.HasSuffix(out.String(), address) {
				out.WriteString(" (" + address + ")")
			}
			address = ""
		case t.Type == html.EndTagToken && (t.Data == "p" || t.Data[0] == 'h'):
			out.WriteByte('\n')
		}
	}
	return strings.TrimSpace(blankLines.ReplaceAllString(out.String(), "\n\n"))
}
