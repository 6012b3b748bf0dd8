package contract

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"coffer/http/api"
)

// walkFilters asks every list for a filter that it does not have. A list that ignored a
// misspelled one would show everything.
func walkFilters(t *testing.T, c *apiContract) {
	r := newRoad(t, c, startAPI(t, nil))
	walked := 0
	for _, e := range c.reached() {
		if e.route.HasBody() || !e.isList() {
			continue
		}
		walked++
		more := func(parameter string) (*http.Request, string) {
			asked, body := r.request(e)
			asked.URL.RawQuery = strings.TrimPrefix(asked.URL.RawQuery+"&"+parameter, "&")
			return asked, body
		}
		asked, body := more("nosuch=1")
		_, answer := r.send(asked, body)
		if !says(answer, e.refusal(api.CodeValidation)) || !strings.Contains(answer, `"nosuch`) || e.surface.Name == "aevion" && !strings.Contains(answer, `"allowed":[`) {
			t.Errorf("%s answers an unknown filter with %.300s", e, answer)
		}
		// A download is no refusal, and its random bytes may spell anything.
		asked, body = more("_=1")
		if _, answer := r.send(asked, body); utf8.ValidString(answer) && strings.Contains(answer, `"_`) {
			t.Errorf("%s refuses what keeps caches away: %s", e, answer)
		}
		asked, body = more("t=1")
		if _, answer := r.send(asked, body); utf8.ValidString(answer) && (strings.Contains(answer, `"t"`) || strings.Contains(answer, `"t\"`)) {
			t.Errorf("%s refuses t, which keeps caches away: %s", e, answer)
		}
	}
	if walked == 0 {
		t.Error("no route is a list")
	}
}

// choosesNoRows are the parameters that choose a page, or the form of a response.
var choosesNoRows = strings.Fields("after cursor edition format include limit order page perPage size consistency dryRun vtoz_locale metadata")

// walkEmptyFilters leaves each filter of each route empty. A list that took it for absent would show everything.
func walkEmptyFilters(t *testing.T, c *apiContract) {
	r := newRoad(t, c, startAPI(t, nil))
	walked := 0
	for _, e := range c.reached() {
		for _, p := range e.described.Parameters {
			name := p.Value.Name
			if p.Value.In != "query" || name != "cursor" && slices.Contains(choosesNoRows, name) {
				continue
			}
			walked++
			asked, body := r.request(e)
			query := asked.URL.Query()
			query.Set(name, "")
			asked.URL.RawQuery = query.Encode()
			response, answer := r.send(asked, body)
			if response == nil {
				return
			}
			isRefused := response.StatusCode == e.refusal(api.CodeValidation).Status && strings.Contains(answer, name)
			mustRefuse := name != "cursor" || p.Value.Schema.Value.Type.Is("integer")
			if isRefused != mustRefuse {
				t.Errorf("%s answers an empty %s with %d %.300s", e, name, response.StatusCode, answer)
			}
		}
	}
	if walked == 0 {
		t.Error("no route has a filter")
	}
}

// isList tells that a route takes something from its query, or that its document promises
// an array.
func (e *endpoint) isList() bool {
	for _, p := range e.described.Parameters {
		if p.Value.In == "query" && !slices.Contains(e.area.Parameters, p.Value.Name) {
			return true
		}
	}
	content := e.described.Responses.Value("200").Value.Content["application/json"]
	if content == nil || content.Schema.Value == nil {
		return false
	}
	for _, member := range content.Schema.Value.Properties {
		if member.Value.Type.Is("array") {
			return true
		}
	}
	return false
}
