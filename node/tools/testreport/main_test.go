package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const sample = `package sample

import (
	"os"
	"testing"
)

func TestGood(t *testing.T)  { t.Log("chatter") }
func TestBad(t *testing.T)   { t.Log("SEED=7"); t.Error("wrong sum") }
func TestLong(t *testing.T)  { t.Skip("takes long: run it with make faults") }
func TestDying(t *testing.T) { t.Log("last words"); os.Exit(3) }

func TestServer(t *testing.T) {
	if reason := os.Getenv("REASON"); reason != "" {
		t.Skip(reason)
	}
}
`

// runSample lets the real go test run some tests of a source, and returns the file of its events.
func runSample(t *testing.T, source, pattern string) (path, printed string, err error) {
	t.Helper()
	dir := t.TempDir()
	for name, content := range map[string]string{"go.mod": "module sample\n", "sample_test.go": source} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	path = filepath.Join(dir, "results", "run.json")
	printed, err = printedBy("run", path, "go", "test", "-C", dir, "-json", "-vet=off", "-run", pattern)
	return path, printed, err
}

func printedBy(arguments ...string) (string, error) {
	var out strings.Builder
	err := execute(&out, arguments)
	return out.String(), err
}

func TestARunFailsAndShowsTheCause(t *testing.T) {
	for name, c := range map[string]struct{ source, pattern, want string }{
		"a test fails":          {sample, "Good|Bad", "SEED=7"},
		"the program dies":      {sample, "Good|Dying", "last words"},
		"it dies in silence":    {sample + "func TestSilent(*testing.T) { os.Exit(3) }", "Good|Silent", "UNFINISHED: TestSilent"},
		"it does not compile":   {sample + "var _ = missing", "Good", "undefined: missing"},
		"no test has that name": {sample, "Renamed", "0 passed, 0 failed"},
	} {
		_, printed, err := runSample(t, c.source, c.pattern)
		if err == nil || !strings.Contains(printed, c.want) || strings.Contains(printed, "chatter") {
			t.Errorf("%s: got %v after\n%s", name, err, printed)
		}
	}
}

func TestASkipIsUnexpectedUnlessAnotherStageOrTargetRunsTheTest(t *testing.T) {
	stage := func(reason string) string {
		t.Setenv("REASON", reason)
		path, printed, err := runSample(t, sample, "Good|Long|Server")
		if err != nil || !strings.HasPrefix(printed, "ok ") {
			t.Fatalf("got %v after\n%s", err, printed)
		}
		return path
	}
	short := stage(shortSkip)
	withoutServer := stage("there is no vault")
	withServer := stage("")
	for name, c := range map[string]struct {
		files []string
		want  string
		fails bool
	}{
		"a later stage runs it": {[]string{short, withServer}, "make faults\n2 passed, 0 failed, 1 skipped\n", false},
		"no stage runs it":      {[]string{short}, "UNEXPECTED sample TestServer", true},
		"its server is missing": {[]string{short, withoutServer, short}, "there is no vault", true},
	} {
		printed, err := printedBy(append([]string{"skipped"}, c.files...)...)
		if (err != nil) != c.fails || !strings.Contains(printed, c.want) {
			t.Errorf("%s: got %v after\n%s", name, err, printed)
		}
	}
}

func TestTheSlowestComeFirstWithoutSubtests(t *testing.T) {
	got, err := slowest([]result{
		{event: event{Package: "a", Test: "TestA/part", Elapsed: 1}},
		{event: event{Package: "a", Test: "TestA", Elapsed: 2}},
		{event: event{Package: "a", Elapsed: 3}},
		{event: event{Package: "b", Elapsed: 4}},
	})
	want := "The slowest packages:\n    4.0 s  b\n    3.0 s  a\nThe slowest tests:\n    2.0 s  a TestA\n"
	if got != want || err != nil {
		t.Errorf("got %v after\n%s", err, got)
	}
}

func TestSeveralPartsEndWithOneTotal(t *testing.T) {
	good, _, _ := runSample(t, sample, "Good|Long")
	bad, _, _ := runSample(t, sample, "Good|Bad")
	broken, _, _ := runSample(t, sample+"var _ = missing", "Good")
	for want, files := range map[string][]string{
		"2 passed, 0 failed, 2 skipped\n":                        {good, good},
		"FAILED sample TestBad\n2 passed, 1 failed, 1 skipped\n": {good, bad},
		"FAILED sample\n1 passed, 1 failed, 1 skipped\n":         {good, broken},
	} {
		printed, err := printedBy(append([]string{"total"}, files...)...)
		if err != nil || printed != want {
			t.Errorf("got %v after\n%swant\n%s", err, printed, want)
		}
	}

	printed, err := printedBy("part", filepath.Join(t.TempDir(), "part.json"), "cat", good)
	if err != nil || !strings.HasPrefix(printed, "ok ") || strings.Contains(printed, "passed") {
		t.Errorf("a part gives %v after\n%s", err, printed)
	}
}
