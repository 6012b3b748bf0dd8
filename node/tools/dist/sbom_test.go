//go:build image

package main

import (
	"crypto/sha256"
	"debug/buildinfo"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// This test reads the results of make dist, so make test-image runs it.
func TestEachSBOMNamesItsProgramAndAllItsModules(t *testing.T) {
	paths, _ := filepath.Glob("../../../bin/dist/*.cdx.json")
	if len(paths) != len(architectures) {
		t.Fatalf("the SBOMs are %v", paths)
	}
	for _, path := range paths {
		text := textOf(t, path)
		program := textOf(t, strings.TrimSuffix(path, ".cdx.json"))
		if !strings.Contains(text, fmt.Sprintf("%x", sha256.Sum256([]byte(program)))) {
			t.Errorf("%s lacks the hash of its program", path)
		}
		type component struct{ Name, Version string }
		var sbom struct{ Components []component }
		if err := json.Unmarshal([]byte(text), &sbom); err != nil {
			t.Fatal(err)
		}
		build, err := buildinfo.Read(strings.NewReader(program))
		if err != nil || len(build.Deps) == 0 {
			t.Fatalf("the program names no modules: %v", err)
		}
		for _, module := range build.Deps {
			if !slices.Contains(sbom.Components, component{module.Path, module.Version}) {
				t.Errorf("%s lacks %s %s", path, module.Path, module.Version)
			}
		}
	}
}

func textOf(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}
