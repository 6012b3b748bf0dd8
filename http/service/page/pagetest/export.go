package pagetest

import (
	"encoding/csv"
	"net/http"
	"net/url"
	"strings"
	"time"

	"coffer/http/api/clock/clocktest"
)

// Today is the date in UTC. Tests that search by day use it with money that has just moved.
func Today() string { return clocktest.Now().UTC().Format(time.DateOnly) }

// Searches opens what the console's search answers.
func (c *Client) Searches(text string) *Page {
	c.bank.T.Helper()
	return c.Get("/console/search?q=" + url.QueryEscape(text))
}

// Exported downloads the export of a list. It returns each row as the cells of the named columns,
// with "|" between them.
func (p *Page) Exported(columns ...string) (rows []string) {
	p.client.bank.T.Helper()
	file := p.Follows("Export as CSV")
	records, err := csv.NewReader(strings.NewReader(file.Body)).ReadAll()
	if err != nil || len(records) == 0 || !strings.HasPrefix(file.Header.Get("Content-Type"), "text/csv") {
		p.client.bank.T.Fatalf("%s is no CSV file (%v): %s", file.Path, err, file.Body)
	}
	places := map[string]int{}
	for i, name := range records[0] {
		places[name] = i
	}
	for _, record := range records[1:] {
		var cells []string
		for _, name := range columns {
			cells = append(cells, record[places[name]])
		}
		rows = append(rows, strings.Join(cells, "|"))
	}
	return rows
}

// FindsAllOf requires that the search leads from each id in the export of a list to a page that opens.
// It returns how many rows each API has there.
func (c *Client) FindsAllOf(list string) map[string]int {
	c.bank.T.Helper()
	rows := map[string]int{}
	for _, row := range c.Get(list).Exported("id", "api") {
		id, api, _ := strings.Cut(row, "|")
		if page := c.Searches(id).Lacks("Nothing was found"); page.Status != http.StatusOK {
			c.bank.T.Errorf("the search for %s of %s answers %d at %s", id, api, page.Status, page.Path)
		}
		rows[api]++
	}
	return rows
}
