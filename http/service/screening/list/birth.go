package list

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Birth is a date of birth, or the years in which it lies. It is zero if nothing is known.
type Birth struct {
	FirstYear int `json:"firstYear"`
	LastYear  int `json:"lastYear"`
	MonthDay  int `json:"monthDay,omitempty"` // such as 1231, if the day is known
}

// String is like 1980-02-01, 1980, or 1978 to 1982.
func (b Birth) String() string {
	switch {
	case b.FirstYear == 0:
		return ""
	case b.MonthDay != 0:
		return fmt.Sprintf("%d-%02d-%02d", b.FirstYear, b.MonthDay/100, b.MonthDay%100)
	case b.FirstYear == b.LastYear:
		return strconv.Itoa(b.FirstYear)
	}
	return fmt.Sprintf("%d to %d", b.FirstYear, b.LastYear)
}

var (
	years       = regexp.MustCompile(`\b(18|19|20)\d\d\b`)
	timeOfDay   = regexp.MustCompile(`[T ]\d\d?:\d\d.*$`)
	unambiguous = []string{"2006-1-2", "2006/1/2", "2006.1.2", "20060102", "2 Jan 2006", "2-Jan-2006", "2 January 2006", "Jan 2, 2006", "January 2, 2006", "2.1.2006"}
	dayFirst    = []string{"2/1/2006", "2-1-2006"}
	monthFirst  = []string{"1/2/2006", "1-2-2006"}
	anyOrder    = slices.Concat(unambiguous, dayFirst, monthFirst)
)

// circa is how many years a date may be off that its authority calls approximate.
const circa = 2

// ParseBirth reads a date, a year or a range of years. Of a date that can be read in two ways it keeps the year.
func ParseBirth(text string) (Birth, bool) { return parseBirth(text, anyOrder) }

// layoutsOf returns the layouts for the dates of one file. One such as 14/03/1971 says how all the others are meant.
func layoutsOf(texts []string) []string {
	var hasDayFirst, hasMonthFirst bool
	for _, text := range texts {
		byDay, _ := parseBirth(text, dayFirst)
		byMonth, _ := parseBirth(text, monthFirst)
		hasDayFirst = hasDayFirst || byDay.MonthDay != 0 && byMonth.MonthDay == 0
		hasMonthFirst = hasMonthFirst || byMonth.MonthDay != 0 && byDay.MonthDay == 0
	}
	switch {
	case hasDayFirst == hasMonthFirst:
		return anyOrder
	case hasDayFirst:
		return slices.Concat(unambiguous, dayFirst)
	}
	return slices.Concat(unambiguous, monthFirst)
}

func parseBirth(text string, layouts []string) (Birth, bool) {
	text = timeOfDay.ReplaceAllString(strings.TrimSpace(text), "")
	var b Birth
	for _, layout := range layouts {
		day, err := time.Parse(layout, text)
		if err != nil || day.Year() < 1800 {
			continue
		}
		read := Birth{day.Year(), day.Year(), 100*int(day.Month()) + day.Day()}
		if b != (Birth{}) && b != read {
			read.MonthDay = 0
		}
		b = read
	}
	if b != (Birth{}) {
		return b, true
	}
	found := years.FindAllString(text, -1)
	if len(found) == 0 {
		return Birth{}, false
	}
	first, _ := strconv.Atoi(found[0]) // The pattern has only digits.
	last, _ := strconv.Atoi(found[len(found)-1])
	b = Birth{FirstYear: min(first, last), LastYear: max(first, last)}
	if strings.Contains(text, "circa") {
		b.FirstYear -= circa
		b.LastYear += circa
	}
	return b, true
}
