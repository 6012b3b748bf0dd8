package main

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// expectedSkips are the ends of the reasons for which CI may leave a test out: another target runs it.
var expectedSkips = []string{
	"run it with make faults",
	"make clients runs this",
	"RECORD names no directory",
}

// shortSkip is the reason of a test that the stage with the race detector leaves to another.
const shortSkip = "it runs without -short"

// maxSlowest is how many packages, and how many tests, slowest lists.
const maxSlowest = 20

// counts are those of tests and subtests.
type counts struct{ passed, failed, skipped int }

func (c counts) String() string {
	return fmt.Sprintf("%d passed, %d failed, %d skipped", c.passed, c.failed, c.skipped)
}

func count(results []result) counts {
	byAction := map[string]int{}
	for _, r := range results {
		if r.Test != "" {
			byAction[r.Action]++
		}
	}
	return counts{byAction[pass], byAction[fail], byAction[skip]}
}

// total names what has failed, because its output may have scrolled away, and then counts all tests.
// A package that fails without a failed test, for example because it does not compile, counts as one failure.
func total(results []result) (string, error) {
	all := count(results)
	var text strings.Builder
	hasFailedTest := map[string]bool{}
	for _, r := range results {
		isPackage := r.Test == ""
		if r.Action != fail || isPackage && hasFailedTest[r.Package] {
			continue
		}
		if isPackage {
			all.failed++
		}
		hasFailedTest[r.Package] = true
		fmt.Fprintln(&text, "FAILED", r.name())
	}
	fmt.Fprintln(&text, all)
	return text.String(), nil
}

// skipped lists the tests that no run has run. It returns an error if one has an unexpected reason.
func skipped(results []result) (string, error) {
	tests := merge(results)
	var text strings.Builder
	unexpected := 0
	for _, r := range tests {
		if r.Action != skip {
			continue
		}
		label := "skipped"
		isExpected := slices.ContainsFunc(expectedSkips, func(end string) bool { return strings.HasSuffix(r.reason, end) })
		if !isExpected {
			label = "UNEXPECTED"
			unexpected++
		}
		fmt.Fprintf(&text, "%-10s %s: %s\n", label, r.name(), r.reason)
	}
	fmt.Fprintln(&text, count(tests))
	if unexpected > 0 {
		return text.String(), fmt.Errorf("unexpected skips: %d", unexpected)
	}
	return text.String(), nil
}

// merge keeps one result of each test, in the order of their names. A failure counts more than a pass,
// and a pass more than a skip. Of several skips, one that only points to another stage counts least.
func merge(results []result) []result {
	weight := func(r result) int {
		if r.Action == skip && strings.HasSuffix(r.reason, shortSkip) {
			return 1
		}
		return map[string]int{skip: 2, pass: 3, fail: 4}[r.Action]
	}
	byName := map[string]result{}
	for _, r := range results {
		if r.Test != "" && weight(r) > weight(byName[r.name()]) {
			byName[r.name()] = r
		}
	}
	return slices.SortedFunc(maps.Values(byName), func(a, b result) int { return cmp.Compare(a.name(), b.name()) })
}

// slowest lists the packages and the tests that have taken longest. It leaves out subtests.
func slowest(results []result) (string, error) {
	slices.SortStableFunc(results, func(a, b result) int { return cmp.Compare(b.Elapsed, a.Elapsed) })
	var packages, tests []string
	for _, r := range results {
		line := fmt.Sprintf("%7.1f s  %s\n", r.Elapsed, r.name())
		if r.Test == "" {
			packages = append(packages, line)
		} else if !strings.Contains(r.Test, "/") {
			tests = append(tests, line)
		}
	}
	first := func(lines []string) string { return strings.Join(lines[:min(len(lines), maxSlowest)], "") }
	return "The slowest packages:\n" + first(packages) + "The slowest tests:\n" + first(tests), nil
}
