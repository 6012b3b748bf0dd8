package settings

import (
	"fmt"
	"strconv"
	"strings"
)

// These functions normalize the valid text of a number, a list of durations or a list of words. Setting.Same compares their
// results, so that two spellings of one value count as equal.

func normalNumber(text string) string {
	n, _ := strconv.ParseInt(text, 10, 64)
	return strconv.FormatInt(n, 10)
}

func normalDurations(text string) string {
	list, _ := parseDurations(text)
	return fmt.Sprint(list)
}

func normalWords(text string) string { return strings.Join(words(text), ",") }
