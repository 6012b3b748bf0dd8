package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
)

// The actions with which a test or a package ends.
const (
	pass = "pass"
	fail = "fail"
	skip = "skip"
)

// event is one line of go test -json. Test is empty where it is about a whole package.
type event struct {
	Action, Package, Test, Output string
	Elapsed                       float64 // seconds
}

func (e event) name() string { return strings.TrimSpace(e.Package + " " + e.Test) }

// result is the last event of a test or a package.
type result struct {
	event
	reason string // of a skip
}

// transcript keeps what has been said by each test that has not ended, by package and test.
type transcript map[string]map[string][]string

// read returns all results, and meanwhile prints about what go test would without -json.
func read(events io.Reader, out io.Writer) ([]result, error) {
	var results []result
	said := transcript{}
	decoder := json.NewDecoder(events)
	for {
		var e event
		err := decoder.Decode(&e)
		if errors.Is(err, io.EOF) {
			return results, nil
		}
		if err != nil {
			return nil, fmt.Errorf("read the output of go test -json: %w", err)
		}
		var shown []string
		switch e.Action {
		case "build-output":
			shown = []string{e.Output}
		case "output":
			said.add(e)
		case pass, fail, skip:
			results = append(results, result{e, lastMessage(said[e.Package][e.Test])})
			shown = said.end(e)
		}
		for _, line := range shown {
			if _, err := io.WriteString(out, line); err != nil {
				return nil, err
			}
		}
	}
}

func readFiles(paths []string) ([]result, error) {
	var all []result
	for _, path := range paths {
		content, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		results, err := read(bytes.NewReader(content), io.Discard)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		all = append(all, results...)
	}
	return all, nil
}

func (t transcript) add(e event) {
	if t[e.Package] == nil {
		t[e.Package] = map[string][]string{}
	}
	lines := t[e.Package][e.Test]
	if !strings.HasPrefix(e.Output, "=== ") { // Such a line only says whose output follows.
		lines = append(lines, e.Output)
	}
	// A test that has said nothing gets its entry too, so that it is named if it never ends.
	t[e.Package][e.Test] = lines
}

// end forgets the output of what has ended, and returns the part of it to print.
func (t transcript) end(e event) []string {
	tests := t[e.Package]
	own := tests[e.Test]
	delete(tests, e.Test)
	isPackage := e.Test == ""
	switch {
	case isPackage && e.Action == fail:
		// After a panic or a timeout, the cause is in the output of a test that has never ended.
		var unfinished []string
		for _, name := range slices.Sorted(maps.Keys(tests)) {
			unfinished = append(unfinished, "--- UNFINISHED: "+name+"\n")
			unfinished = append(unfinished, tests[name]...)
		}
		return append(unfinished, own...)
	case isPackage:
		return own[max(0, len(own)-1):]
	case e.Action == fail:
		return own
	}
	return nil
}

// lastMessage returns the last line that a test has logged itself.
func lastMessage(lines []string) string {
	for _, line := range slices.Backward(lines) {
		line = strings.TrimSpace(line)
		if line != "" && !strings.HasPrefix(line, "--- ") {
			return line
		}
	}
	return ""
}
