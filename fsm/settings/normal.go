package settings

import (
	"fmt"
	"strconv"
	"strings"
)

// These functions give each valid text of a kind one spelling, for Setting.Same.

func normalNumber(text string) string {
	n, _ := strconv.ParseInt(text, 10, 64)
	return strconv.FormatInt(n, 10)
}

func normalDurations(text string) string {
	list, _ := parseDurations(text)
	return fmt.Sprint(list)
}

func normalWords(text string) string { return strings.Join(words(text), ",") }
