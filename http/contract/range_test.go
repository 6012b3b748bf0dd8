package contract

import (
	"bytes"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

// rangeStarts are the parameters that end a range of times, each with the one that begins it.
var rangeStarts = map[string]string{"until": "since", "endDate": "startDate", "toDate": "fromDate", "to": "from", "before": ""}

var (
	shownTime = regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:.]+(Z|\+00:00)`)
	timeName  = regexp.MustCompile(`(?i)date$|until|before|time$`)
)

// rangeEnd is the parameter that ends the range of times of a list, if it has one.
func (e *endpoint) rangeEnd(t testing.TB) (name string, onlyDates bool) {
	for _, p := range e.described.Parameters {
		schema := p.Value.Schema.Value
		// In the ledger API, these are value dates or the instant of a balance, and not the times that its rows show.
		isOfBooks := e.ofLedgers() && slices.Contains([]string{"date", "from", "to", "at"}, p.Value.Name)
		if p.Value.In != "query" || isOfBooks || !strings.HasPrefix(schema.Format, "date") && !timeName.MatchString(p.Value.Name) {
			continue
		}
		if _, ends := rangeStarts[p.Value.Name]; ends {
			name, onlyDates = p.Value.Name, schema.Format == "date"
		} else if !strings.Contains(" since startDate fromDate from ", " "+p.Value.Name+" ") {
			t.Errorf("%s has the parameter %s, which rangeStarts does not know", e, p.Value.Name)
		}
	}
	return name, onlyDates
}

// hidesTimes reports whether the rows of a list of VaultsPay show no time, so that none can end a range.
func (e *endpoint) hidesTimes() bool {
	if !e.ofApps() {
		return false
	}
	rows := e.described.Responses.Value("200").Value.Content["application/json"].Schema.Value.Properties["data"].Value.Items
	for _, member := range rows.Value.Properties {
		if member.Value.Format == "date-time" {
			return false
		}
	}
	return true
}

// narrow asks a list that has rows again, for ranges that end at a time that it has shown.
// One of these times is the one that the list filters by, so its row must be found.
func (w *apiWitness) narrow(sent *http.Request, got *http.Response, answer []byte) {
	found := w.contract.find(sent)
	if w.once || encrypts(sent) || len(found) == 0 || got.StatusCode != http.StatusOK || found[0].described == nil {
		return
	}
	e := found[0]
	end, onlyDates := e.rangeEnd(w.t)
	times := shownTime.FindAllString(string(answer), 8)
	if query := sent.URL.Query(); end == "" || len(times) == 0 || query.Has("cursor") || query.Has("page") || query.Has("offset") {
		return
	}
	shows := func(bound, shown string) bool {
		r, query := sent.Clone(sent.Context()), sent.URL.Query()
		if query.Set(end, bound); rangeStarts[end] != "" {
			query.Set(rangeStarts[end], bound)
		}
		r.URL.RawQuery = query.Encode()
		_, answer, err := apiSend(r, "")
		if err != nil {
			w.t.Fatal(err)
		}
		return strings.Contains(string(answer), shown)
	}
	for _, shown := range times {
		at, _ := time.Parse(time.RFC3339, shown)
		day := at.Format(time.DateOnly)
		if end == "before" && !shows(shown, shown) && shows(at.Add(time.Millisecond).Format(time.RFC3339Nano), shown) ||
			end != "before" && (onlyDates || shows(shown, shown)) && shows(day, shown) {
			w.contract.mu.Lock()
			defer w.contract.mu.Unlock()
			w.contract.narrowed[e] = true
			return
		}
	}
	if _, now, err := apiSend(sent, ""); err == nil && !bytes.Equal(now, answer) {
		return // The sandbox has changed the rows meanwhile.
	}
	w.t.Errorf("GET %s loses its rows when %s is one of %v, or its day", sent.URL.RequestURI(), end, times)
}

func TestADateOfVaultsPayIsADayOfItsTimeZone(t *testing.T) {
	t.Parallel()
	for _, zone := range []string{"+14:00", "-12:00"} { // At any time, one of them has another date than UTC.
		r := bareRoad(t, &apiContract{names: map[string]string{}}, startAPI(t, map[string]string{"VAULTSPAY_TIMEZONE": zone}))
		list := func(path string) string {
			request, err := http.NewRequest(http.MethodGet, r.node.URL()+path, nil)
			if err != nil {
				t.Fatal(err)
			}
			request.Header = r.user("vaultspay", "app").Header
			_, answer := r.send(request, "")
			return string(answer)
		}
		offset, _ := time.Parse("-07:00", zone)
		_, created, _ := strings.Cut(list("/as/api/v1/credentials"), `"createdAt":`)
		at, err := time.Parse(time.RFC3339, shownTime.FindString(created))
		if err != nil {
			t.Fatal(err)
		}
		for _, path := range []string{"/as/api/v1/apps", "/as/api/v1/credentials"} { // An app is made with its credential.
			for days := -1; days <= 1; days++ {
				day := at.In(offset.Location()).AddDate(0, 0, days).Format(time.DateOnly)
				if answer := list(path + "?startDate=" + day + "&endDate=" + day); strings.Contains(answer, `"totalCount":0`) == (days == 0) {
					t.Errorf("in the zone %s, with a row of %s, %s of %s answers %s", zone, at, path, day, answer)
				}
			}
		}
	}
}
