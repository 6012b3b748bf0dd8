package console

import (
	_ "embed"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"coffer/http/api"
)

//go:embed example.tmpl
var exampleText string

// examples write the tour as programs. Each run has people with new addresses.
var examples = template.Must(template.New("").Funcs(template.FuncMap{"fill": fillBody, "shell": shellStep}).Parse(exampleText))

// languages name the templates, and say how to run what they write.
var languages = []Choice{
	{"Shell", "Paste this into a shell"}, {"JavaScript", "Run with node tour.mjs"}, {"Python", "Run with python3 tour.py"}, {"Go", "Run with go run tour.go"},
}

// example is the main job in the language that the reader has chosen.
func (v *Visit) example(steps []api.Step) (Section, error) {
	chosen := languages[max(0, slices.IndexFunc(languages, func(l Choice) bool { return l.Value == v.Param("language") }))]
	var others []HTML
	for _, l := range languages {
		if l != chosen {
			others = append(others, Link("/developers?language="+l.Value, l.Value))
		}
	}
	address := "http://" + v.Request.Host
	switch {
	case v.console.Production: // no example touches real money
		address, chosen.Label = "http://127.0.0.1:4001", "Start coffer dev on your own machine. "+chosen.Label
	case v.Request.TLS != nil:
		address = "https://" + v.Request.Host
	}
	title, key := "A first transfer in ", ""
	if steps[0].As == api.LedgerKeyName {
		title, key = "A split payment and a hold in ", api.LedgerKeyName
		chosen.Label += ". First run: export " + key + "=$(coffer ledger create NAME)"
	}
	var text strings.Builder
	err := examples.ExecuteTemplate(&text, chosen.Value, map[string]any{"Address": address, "Steps": steps, "Key": key})
	return Section{Title: title + chosen.Value, Note: Dotted(others), Blocks: []Block{Code{Label: chosen.Label, Text: text.String()}}}, err
}

var keptName = regexp.MustCompile(`\$([A-Z]+)`)

// fillBody writes each $NAME of a body as a language puts a variable into a text.
func fillBody(body, before, after string) string {
	body = strings.ReplaceAll(body, "@example.org", "-$N@example.org")
	return keptName.ReplaceAllStringFunc(body, func(name string) string { return before + name[1:] + after })
}

func shellStep(step api.Step, address string) string {
	step.Body = fillBody(step.Body, "'$", "'")
	return step.Curl(address, " \\\n  ")
}
