package simulate

import (
	"encoding/json"
	"fmt"
	"net/http"
)

func (s *shop) copyFromEvents() (ledgerCopy, error) {
	err := s.pollEvents()
	return replay(s.polled), err
}

// pollEvents reads on after the last event that the consumer has, to the end of the list.
func (s *shop) pollEvents() error {
	for {
		path := "/events?limit=100"
		if last, _, found := fromNewest(s.polled, 0); found {
			path += "&after=" + last.ID
		}
		var page struct {
			Items                         []event
			NextCursor, Code, LastEventID string
		}
		a := s.program.call(http.MethodGet, path, nil, nil)
		s.must(json.Unmarshal(a.body, &page))
		switch {
		case a.isGood():
			s.polled = append(s.polled, page.Items...)
			s.restoresAtPoll = s.restores
			if page.NextCursor == "" {
				return nil
			}
		case a.status == http.StatusConflict && page.Code == "history_diverged" && page.LastEventID != "" && s.restoresAtPoll != s.restores:
			kept := those(s.polled, func(e event) bool { return e.ID <= page.LastEventID })
			s.logEvent("  the consumer of events takes back %d of %d", len(s.polled)-len(kept), len(s.polled))
			s.polled = kept
			s.restoresAtPoll = s.restores
		case page.Code == "archive_unavailable" && s.isArchiveAway:
			return fmt.Errorf("%w: %s", errExcused, page.Code)
		default:
			s.fail(manualWorks, "%s", a)
		}
	}
}
