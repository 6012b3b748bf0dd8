package books_test

import (
	"html"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/http/api/personal"
	"coffer/http/service/page/pagetest"
	"coffer/node/dev/sample"
	"coffer/store"
)

// sampleOffice is one browser in which the employees of the sample company take turns.
type sampleOffice struct {
	*pagetest.Bank
	browser *pagetest.Client
	links   []string
}

func (o sampleOffice) signsIn(employee int) {
	o.browser.Get(strings.TrimPrefix(o.links[employee], o.URL)).Reads(sample.Employees[employee].Name)
}

// waiting returns the paths of the queue's matters whose ids have a prefix.
func (o sampleOffice) waiting(prefix string) (paths []string) {
	for _, path := range o.browser.Get("/console/waiting").Links() {
		if strings.HasPrefix(path, "/console/waiting/"+prefix) {
			paths = append(paths, path)
		}
	}
	return paths
}

var firstAct = regexp.MustCompile(`name="act" value="([^"]+)"`)

// approves has an employee approve all that the other has requested, and returns how many requests that were.
func (o sampleOffice) approves(employee int) int {
	email, err := o.Node.Personal().Hash(o.T.Context(), personal.Mail, sample.Employees[employee].Email)
	var requests []store.ID
	if err == nil {
		err = o.Node.Read(o.T.Context(), fsm.Linearizable, func(v *store.View) error {
			self, _ := identity.ByEmail(v, identity.AEVION, email)
			for _, w := range approval.In(v, identity.AEVION, approval.Waiting, nil) {
				if w.AskedBy != self.ID {
					requests = append(requests, w.ID)
				}
			}
			return nil
		})
	}
	if err != nil {
		o.T.Fatal(err)
	}
	o.signsIn(employee)
	for _, id := range requests {
		act := firstAct.FindStringSubmatch(o.browser.Get("/console/waiting/" + string(id)).Body)[1]
		o.browser.Do(http.MethodPost, "/console/act", url.Values{"act": {html.UnescapeString(act)}})
	}
	return len(requests)
}

func TestTheEmployeesOfTheSampleDecideAllThatWaits(t *testing.T) {
	b, links := pagetest.OpenSample(t)
	o := sampleOffice{b, b.Stranger(), links}
	if byMaya, byOmar := o.approves(0), o.approves(1); byMaya != 2 || byOmar != 1 {
		t.Errorf("the employees approve %d and %d requests, want 2 and 1", byMaya, byOmar)
	}

	o.signsIn(0)
	for _, line := range o.waiting("lin_") {
		o.browser.Get(line).Presses("Book", "account", "capital", "note", "It is the company's own money.")
	}
	for _, path := range o.waiting("cas_") {
		o.browser.Get(strings.Replace(path, "waiting", "cases", 1)).Presses("Clear", "reason", "The passport shows another person.")
	}
	if approved := o.approves(1); approved != 11 {
		t.Errorf("the second employee approves %d requests, want those for 10 lines and the case", approved)
	}
	if left := o.waiting(""); len(left) > 0 {
		t.Errorf("%v still wait", left)
	}
}
