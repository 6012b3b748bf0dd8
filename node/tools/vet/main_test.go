package main

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

func TestEveryTargetIsVetted(t *testing.T) {
	const mistake = "func f(n int) { n = n }"
	for _, c := range []struct{ file, source, finding string }{
		{"b.go", "package a", ""},
		{"b.go", "package a; " + mistake, "self-assignment"},
		{"b_windows.go", "package a; " + mistake, "self-assignment"},
		{"b_windows_test.go", "package a_test; " + mistake, "self-assignment"},
		{"b.go", "//go:build rig\n\npackage a; " + mistake, "self-assignment"},
		{"b_windows.go", `package a; import "fmt"; var _ = fmt.Sprintf("%d", "")`, "wrong type"},
		{"b/b.go", `package b; import "a"; func f() { a.OnLinux() }`, "undefined: a.OnLinux"},
		{"b_windows.go", `package a; import _ "a/missing"`, "a/missing"},
	} {
		err := run(moduleWith(t, c.file, c.source), "linux/amd64", "windows/amd64,other,rig")
		if (err == nil) != (c.finding == "") || err != nil && !strings.Contains(err.Error(), c.finding) {
			t.Errorf("%s with %q: %v, want %q", c.file, c.source, err, c.finding)
		}
	}
}

func moduleWith(t *testing.T, file, source string) string {
	dir := t.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"go.mod": {Data: []byte("module a\ngo 1.26\n")}, "a.go": {Data: []byte("package a")},
		"a_linux.go": {Data: []byte("package a; func OnLinux() {}")}, file: {Data: []byte(source)},
	})
	if err != nil {
		t.Fatal(err)
	}
	return dir
}
