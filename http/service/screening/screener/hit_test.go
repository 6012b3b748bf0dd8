package screener

import (
	"fmt"
	"testing"

	"coffer/http/service/screening/list"
)

func TestTheTextOfANameInAPairNeverChanges(t *testing.T) {
	names := []Name{
		{Field: "name", Name: "ann", Type: list.Any, Birth: "1980", never: []list.Type{list.Vessel}},
		{Field: "document", Identifiers: []list.Identifier{{Kind: list.Document, Text: "N1"}}},
	}
	const want = `[{"name" "ann" "any" "1980" []} {"document" "" "" "" [{"document" "N1"}]}]`
	if got := fmt.Sprintf("%q", names); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
