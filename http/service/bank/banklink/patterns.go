package banklink

import (
	"path"
	"slices"
	"strings"

	"coffer/fsm/payment/link"
)

// readPatterns reads the value of --fetch-only.
func readPatterns(list string) (patterns []string, err error) {
	if list == "" {
		return nil, nil
	}
	for pattern := range strings.SplitSeq(list, ",") {
		pattern = strings.TrimSpace(pattern)
		_, malformed := path.Match(pattern, "")
		if pattern == "" || strings.ContainsAny(pattern, "/{}") || malformed != nil {
			return nil, link.Invalid("--fetch-only %q is not a file name pattern such as camt*.xml", pattern)
		}
		patterns = append(patterns, pattern)
	}
	return patterns, nil
}

// isWanted reports whether a name fits one of the patterns in any case. Without patterns every name does.
func isWanted(patterns []string, name string) bool {
	fits := func(pattern string) bool {
		matches, _ := path.Match(strings.ToLower(pattern), strings.ToLower(name)) // readPatterns has checked it.
		return matches
	}
	return len(patterns) == 0 || slices.ContainsFunc(patterns, fits)
}
