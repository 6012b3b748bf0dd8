package operator

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"coffer/http/admin"
	"coffer/http/service/bank/statement"
	"coffer/http/service/screening/list"
	"coffer/http/service/screening/screener"
	"coffer/node/exit"
	"coffer/store/visible"
)

// CheckedName is the result for one line of a file of names.
type CheckedName struct {
	Line   int            `json:"line"`
	Set    uint64         `json:"set"`
	Result string         `json:"result"` // clear, hit or invalid
	Hits   []screener.Hit `json:"hits"`
	Reason string         `json:"reason,omitempty"` // why it is invalid
	// ClearedByBirth has the further hits that the name would get without its date of birth.
	ClearedByBirth []screener.Hit `json:"clearedByBirth,omitempty"`

	name admin.Name
}

// String is the result for people, with a line for each hit.
func (c *CheckedName) String() string {
	text := strings.TrimSpace(visible.Sprintf("line %d: %s %s", c.Line, c.Result, c.Reason))
	for _, h := range c.Hits {
		text += "\n  " + hitText(&h)
	}
	for _, h := range c.ClearedByBirth {
		text += visible.Sprintf("\n  only the date of birth rules out %s (%s, entry %s)", h.Name, h.List, h.Entry)
	}
	return text
}

func hitText(h *screener.Hit) string {
	return visible.Sprintf("%s %s: %s, score %d (%s)", h.List, h.Entry, h.Name, h.Score, strings.Join(h.Why, ", "))
}

// CheckNames matches the names of a file with tabs and a header, and tells the result of each in order.
// It fails without a list, and after the last line if one of them was invalid.
func (o *Operator) CheckNames(ctx context.Context, file io.Reader, threshold int64, tell func(*CheckedName) error) error {
	status, err := o.ScreeningStatus(ctx)
	if err != nil {
		return err
	}
	if status.Set == 0 {
		return errors.New("no list has been imported, so no name can be checked: run coffer screening import")
	}
	c := nameChecker{operator: o, threshold: threshold, tell: tell}
	err = statement.EachLine(file, func(number int, text string) error { return c.add(ctx, number, text) })
	if _, unreadable := errors.AsType[*statement.Error](err); unreadable {
		return errors.Join(c.flush(ctx), exit.Usage{Err: err})
	}
	if err == nil {
		err = c.flush(ctx)
	}
	switch {
	case err != nil:
		return err
	case c.header == nil:
		return exit.Usage{Err: errNoHeader}
	case c.invalid > 0:
		return exit.Usage{Err: fmt.Errorf("lines that are invalid, and were not checked: %d", c.invalid)}
	}
	return nil
}

var errNoHeader = errors.New("the file needs a header line with a column called \"name\", and tabs between its columns")

// nameChecker sends names in requests of a bounded size.
type nameChecker struct {
	operator  *Operator
	threshold int64
	tell      func(*CheckedName) error

	header  []string
	lines   []CheckedName
	bytes   int
	invalid int
}

func (c *nameChecker) add(ctx context.Context, number int, text string) error {
	const bytesAtOnce = 16 << 10
	switch {
	case strings.TrimSpace(text) == "":
		return nil
	case c.header == nil:
		c.header = cellsOf(strings.ToLower(text))
		if !slices.Contains(c.header, "name") {
			return exit.Usage{Err: errNoHeader}
		}
		return nil
	}
	line := CheckedName{Line: number, Result: "invalid", Hits: []screener.Hit{}}
	line.name, line.Reason = c.nameIn(cellsOf(text))
	c.lines = append(c.lines, line)
	c.bytes += len(text)
	if len(c.lines) < admin.MaxNames && c.bytes < bytesAtOnce {
		return nil
	}
	return c.flush(ctx)
}

// cellsOf takes off the quotes that spreadsheets put around a cell with a comma or a quote.
func cellsOf(line string) []string {
	cells := strings.Split(line, "\t")
	for i, cell := range cells {
		cell = strings.TrimSpace(cell)
		if len(cell) > 1 && cell[0] == '"' && cell[len(cell)-1] == '"' {
			cell = strings.ReplaceAll(cell[1:len(cell)-1], `""`, `"`)
		}
		cells[i] = cell
	}
	return cells
}

// nameIn quotes no cell in what it finds wrong, since those are personal.
func (c *nameChecker) nameIn(cells []string) (n admin.Name, fault string) {
	cell := func(column string) string {
		if at := slices.Index(c.header, column); at >= 0 && at < len(cells) {
			return strings.Map(spaceForControl, cells[at])
		}
		return ""
	}
	kind, isType := list.ParseType(cell("type"))
	birth, isBirth := list.ParseBirth(cell("birth"))
	name := cell("name")
	switch {
	case !strings.ContainsFunc(name, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }):
		return n, "the name has no letter or digit"
	case utf8.RuneCountInString(name) > admin.MaxNameChars:
		return n, fmt.Sprintf("the name has more than %d characters", admin.MaxNameChars)
	case !isType:
		return n, "the type must be person, company or any"
	case !isBirth && cell("birth") != "":
		return n, "the birth must be a date with four digits for the year, such as 1980-02-01, or a year"
	}
	return admin.Name{Name: name, Type: kind, Birth: birth.String()}, ""
}

func spaceForControl(r rune) rune {
	if unicode.IsControl(r) {
		return ' '
	}
	return r
}

func (c *nameChecker) flush(ctx context.Context) error {
	request := admin.NameCheck{Names: []admin.Name{}, Threshold: c.threshold}
	for _, line := range c.lines {
		if line.Reason == "" {
			request.Names = append(request.Names, line.name)
		}
	}
	var checked admin.NamesChecked
	if err := c.operator.callWithLongTimeout(ctx, screeningPath+"/check", request, &checked); err != nil {
		return err
	}
	next := 0
	for _, line := range c.lines {
		line.Set = checked.Set
		if line.Reason == "" {
			line.Hits = checked.Hits[next]
			line.Result = resultOf(line.Hits)
			line.ClearedByBirth = checked.ClearedByBirth[next]
			next++
		} else {
			c.invalid++
		}
		if err := c.tell(&line); err != nil {
			return err
		}
	}
	c.lines = c.lines[:0]
	c.bytes = 0
	return nil
}

func resultOf(hits []screener.Hit) string {
	if len(hits) == 0 {
		return "clear"
	}
	return "hit"
}
