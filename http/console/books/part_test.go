package books_test

import (
	"slices"
	"strings"
	"testing"

	coffer "coffer/http"
	"coffer/http/aevion"
	"coffer/http/api"
	"coffer/http/console"
)

func TestAConsoleOfOneSurfaceHasThePagesOfBooksAndBank(t *testing.T) {
	s := api.Services{Secret: func(string) string { return strings.Repeat("a secret", 8) }}
	parts := coffer.WithCommonParts(s, []console.Part{aevion.Console(s)})
	surface := console.New(console.Options{Services: s, Node: &console.Node{}, Parts: parts})
	var paths []string
	for _, area := range surface.Areas {
		for _, route := range area.Routes {
			paths = append(paths, area.Prefix+route.Pattern)
		}
	}
	for _, want := range []string{"/console/books", "/console/bank-files", "/console/closings"} {
		if !slices.Contains(paths, want) {
			t.Errorf("there is no route %s", want)
		}
	}
}
