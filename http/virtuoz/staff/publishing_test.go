package staff_test

import (
	"bytes"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/page/pagetest"
)

// atOnce lets everybody post every body at the same time, and returns the statuses in order.
func (h house) atOnce(people []pagetest.Person, path string, bodies ...body) []int {
	var calls sync.WaitGroup
	statuses := make([]int, len(people)*len(bodies))
	for i := range statuses {
		text, _ := json.Marshal(bodies[i/len(people)])
		request, _ := http.NewRequest(http.MethodPost, h.URL+"/api/v1"+path, bytes.NewReader(text))
		request.Header = http.Header{"Content-Type": {"application/json"}, "Authorization": {"Bearer " + people[i%len(people)].Token}}
		calls.Go(func() {
			if response, err := http.DefaultClient.Do(request); err == nil {
				statuses[i] = response.StatusCode
				response.Body.Close()
			}
		})
	}
	calls.Wait()
	slices.Sort(statuses)
	return statuses
}

func TestTwoPeopleSaveAndPublishAtOnce(t *testing.T) {
	const desk = "/admin/cms/legal"
	h := open(t)
	editors := []pagetest.Person{h.joins("edith", rbac.Editor), h.joins("ed", rbac.Editor)}
	officers := []pagetest.Person{h.joins("dana", rbac.Compliance), h.joins("cora", rbac.Compliance)}
	var approved []body
	for base, title := range []string{"First", "Second"} {
		draft := body{"slug": "terms", "locale": "en", "base_version": base, "content": body{"title": title, "body": "Be fair."}}
		if got := h.atOnce(editors, desk+"/draft", draft); !slices.Equal(got, []int{201, 409}) {
			t.Fatalf("saving answers %v", got)
		}
		for _, action := range []string{"submit", "approve"} {
			h.post(officers[0], desk+"/transition", body{"slug": "terms", "locale": "en", "version": base + 1, "action": action}, "")
		}
		approved = append(approved, body{"slug": "terms", "locale": "en", "version": base + 1})
	}
	if got := h.atOnce(officers, desk+"/publish", approved...); !slices.Equal(got, []int{200, 200, 409, 409}) {
		t.Errorf("publishing answers %v", got)
	}
	live, former := "1", "2"
	if strings.Contains(string(h.Send(http.MethodGet, officers[0], "/api/v1/cms/legal/terms", nil)), "Second") {
		live, former = former, live
	}
	all := string(h.Send(http.MethodGet, officers[0], "/api/v1"+desk+"?slug=terms", nil))
	if !strings.Contains(all, `"number":`+live+`,"status":"published"`) || !strings.Contains(all, `"number":`+former+`,"status":"superseded"`) {
		t.Errorf("readers see version %s of %s", live, all)
	}
}
