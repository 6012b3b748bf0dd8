package api

import (
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
)

func TestStoredReasonsOccurInHandlers(t *testing.T) {
	var sources []string
	root := os.DirFS("../../fsm")
	err := fs.WalkDir(root, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return err
		}
		source, err := fs.ReadFile(root, name)
		sources = append(sources, string(source))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range plainReasons {
		if !slices.ContainsFunc(sources, func(source string) bool { return strings.Contains(source, r.stored) }) {
			t.Errorf("no file under fsm has %q", r.stored)
		}
	}
}

func TestPlainReasonsContainNoStoredFragment(t *testing.T) {
	for _, r := range plainReasons {
		for _, other := range plainReasons {
			if strings.Contains(r.plain, other.stored) {
				t.Errorf("%q contains %q", r.plain, other.stored)
			}
		}
	}
}

func TestOnlyTheReasonIsReworded(t *testing.T) {
	for _, r := range plainReasons {
		rejection := fsm.ErrMemberExists.With(fsm.Text("name", r.stored), fsm.Text("reason", "a "+r.stored+" z"))
		want := []Field{{Name: "name", Value: r.stored}, {Name: "reason", Value: "a " + r.plain + " z"}}
		if got := ProblemOf(rejection, true).Fields; !slices.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
		if stored, _ := rejection.Detail("reason"); stored.Text != "a "+r.stored+" z" {
			t.Errorf("the rejection itself has changed to %q", stored.Text)
		}
	}
}
