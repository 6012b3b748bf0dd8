package operator

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/ledger"
	"coffer/http/admin"
)

// direct hands requests to a handler.
type direct struct{ http.Handler }

func (d direct) RoundTrip(r *http.Request) (*http.Response, error) {
	recorder := httptest.NewRecorder()
	d.ServeHTTP(recorder, r)
	return recorder.Result(), nil
}

func TestClosingAllLedgersSkipsWhatNeedsNoClosingAndGoesOnPastAFailure(t *testing.T) {
	var asked []string
	node := http.NewServeMux()
	answer := func(w http.ResponseWriter, status int, body any) {
		w.WriteHeader(status)
		if err := json.NewEncoder(w).Encode(body); err != nil {
			t.Error(err)
		}
	}
	node.HandleFunc("GET "+ledgersPath, func(w http.ResponseWriter, _ *http.Request) {
		answer(w, http.StatusOK, admin.Ledgers{Items: []admin.Ledger{
			{Name: "idle", Unused: true}, {Name: "done", ClosedThrough: "2025-11-30"}, {Name: "late"}, {Name: "shop", ClosedThrough: "2025-10-31"},
		}})
	})
	node.HandleFunc("POST "+ledgersPath+"/{name}/periods", func(w http.ResponseWriter, r *http.Request) {
		asked = append(asked, r.PathValue("name"))
		if r.PathValue("name") == "late" {
			answer(w, http.StatusConflict, map[string]string{"code": "date_in_future", "title": "This day is not over."})
			return
		}
		answer(w, http.StatusCreated, map[string]any{"through": "2025-11-30", "root": "abc", "accounts": 2})
	})
	o := &Operator{Client: &http.Client{Transport: direct{node}}}
	through, _ := ledger.ParseDay("2025-11-30")
	done, err := o.CloseAll(t.Context(), through, nil)
	if !slices.Equal(asked, []string{"late", "shop"}) || err == nil || err.Error() != "1 of 4 ledgers could not be closed: late" {
		t.Errorf("it has tried %v, and ends with %v", asked, err)
	}
	var out strings.Builder
	want := `LEDGER  RESULT
idle    skipped: it has no transactions
done    skipped: it is closed already through 2025-11-30
late    FAILED: refused: This day is not over. (date_in_future)
shop    closed through 2025-11-30: 2 accounts, root abc
`
	if err := PrintClosings(&out, done); err != nil || out.String() != want {
		t.Errorf("it prints\n%s%v", out.String(), err)
	}
}

func TestOpenLedgersAreCountedAndTheFirstFiftyNamed(t *testing.T) {
	var a admin.Archive
	for i := range 53 {
		a.Open = append(a.Open, admin.OpenLedger{Name: fmt.Sprintf("partner%d", i), Date: "2025-11-01"})
	}
	var out strings.Builder
	err := PrintArchive(&out, a)
	text := out.String()
	if err != nil || strings.Count(text, "partner") != 50 || !strings.Contains(text, "from being archived: 53.") || !strings.Contains(text, "and 3 more") {
		t.Errorf("it prints\n%s%v", text, err)
	}
}
