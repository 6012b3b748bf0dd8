package ledgerimport

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"coffer/http/service/bank/statement"
	"coffer/http/service/books"
)

var (
	// timeOfDay captures the hour, the minute, AM or PM, and what follows them in the cell of a date.
	timeOfDay = regexp.MustCompile(`(?i)(?:T|,? +)(\d{1,2}):(\d\d)(?::\d\d(?:[.,]\d+)?)?\s*(?:([ap])\.?m\b\.?)?\s*(.*)$`)
	// zoneOffset captures the sign, the hours and the minutes of an offset, which a name may follow.
	zoneOffset = regexp.MustCompile(`(?i)^(?:UTC|GMT)?\s*([-+−])([01]?\d|2[0-3])(?::?([0-5]\d))?(?:$|[ \[(])`)
)

// zoneNotes count the dates whose time has a zone, and that a person should know about.
type zoneNotes struct {
	moved, unknown lineCount
}

// lineCount is a number of rows, and the line of the first.
type lineCount struct{ rows, first int }

func (c *lineCount) add(line int) {
	c.rows++
	c.first = cmp.Or(c.first, line)
}

// date reads a cell with a date. If that has a time with a zone, it becomes the day of that moment in
// the ledger's zone, as the API would have dated it. A time without a zone is the ledger's already.
func (r *reader) date(line int, text string) (statement.Cell, error) {
	written, err := r.dates.Date(line, text)
	if err != nil || !strings.Contains(text, ":") {
		return written, underRule("date", err)
	}
	parts := timeOfDay.FindStringSubmatch(text)
	if parts == nil || parts[4] == "" {
		return written, nil
	}
	zone, known := zoneOf(parts[4])
	if !known {
		r.zones.unknown.add(line)
		return written, nil
	}
	hour, minute := hourOf(parts[1], parts[3]), digits(parts[2])
	if hour > 24 || minute > 59 {
		return written, faultAt(line, "the date %q has an invalid time of day", text)
	}
	local := written
	for way := range written {
		date, readable := written.In(way)
		if !readable {
			continue
		}
		moment := time.Date(int(date/10000), time.Month(date/100%100), int(date%100), hour, minute, 0, 0, zone)
		year, month, day := moment.In(r.Options.zone()).Date()
		local[way] = int64(year*10000 + int(month)*100 + day)
	}
	if local != written {
		r.zones.moved.add(line)
	}
	return local, nil
}

// digits reads what a pattern has matched as digits. No digits are 0.
func digits(text string) int {
	number, _ := strconv.Atoi(text)
	return number
}

// hourOf counts from 0 to 23. Half is the first letter of AM or PM, or empty.
func hourOf(hour, half string) int {
	switch strings.ToLower(half) {
	case "a":
		return digits(hour) % 12
	case "p":
		return digits(hour)%12 + 12
	}
	return digits(hour)
}

// zoneOf knows UTC, offsets, and names such as Europe/Berlin. It does not guess at abbreviations,
// because those such as CST and IST stand for several zones.
func zoneOf(text string) (*time.Location, bool) {
	if parts := zoneOffset.FindStringSubmatch(text); parts != nil {
		seconds := digits(parts[2])*3600 + digits(parts[3])*60
		if parts[1] != "+" {
			seconds = -seconds
		}
		return time.FixedZone("", seconds), true
	}
	name := strings.Trim(text, "[]()")
	switch strings.ToUpper(name) {
	case "Z", "UTC", "GMT":
		return time.UTC, true
	}
	if !strings.Contains(name, "/") {
		return nil, false
	}
	zone, err := books.LoadZone(name)
	return zone, err == nil
}

func (n zoneNotes) warnings(ledgerZone *time.Location) (all []string) {
	if n.moved.rows > 0 {
		all = append(all, fmt.Sprintf("the time of %d rows, from line %d on, is on another day in the ledger's time zone %s, so they are booked on that day",
			n.moved.rows, n.moved.first, ledgerZone))
	}
	if n.unknown.rows > 0 {
		all = append(all, fmt.Sprintf("the time zone of %d rows, from line %d on, is not known, so they are booked on the date as written, which may be another day in %s: "+
			"write the zone as an offset such as +01:00",
			n.unknown.rows, n.unknown.first, ledgerZone))
	}
	return all
}
