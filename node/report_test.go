package node

import (
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/http/admin"
	"coffer/node/command/operator"
)

func TestWhatHasMovedIsTheSameInPartsAndAtOnce(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	h := mustHost(t, dir)
	defer h.end(t)
	if err := Tour(t.Context(), h.Node, io.Discard); err != nil {
		t.Fatal(err)
	}
	c := operators{t, operator.NewOperator(dir)}
	whole, err := c.o.Report(t.Context(), "aevion", 1)
	if err != nil {
		t.Fatal(err)
	}
	want := []admin.Moved{
		{Kind: "deposit", Currency: "KZT", Count: 1, Amount: 1_000_000},
		{Kind: "transfer", Currency: "KZT", Count: 1, Amount: 250_000, Fees: 250},
	}
	if diff := cmp.Diff(want, whole.Moved); diff != "" {
		t.Errorf("moved (-want +got):\n%s", diff)
	}

	var sum []admin.Moved
	page, parts := admin.MovedPage{}, 0
	for ; parts == 0 || page.Below > 0; parts++ {
		path := fmt.Sprintf("/admin/v1/report/moved?tenant=aevion&since=%s&limit=1&below=%d", whole.Since.Store(), page.Below)
		page = admin.MovedPage{}
		if err := json.Unmarshal(c.done("GET", path, ""), &page); err != nil {
			t.Fatal(err)
		}
		for _, m := range page.Moved {
			sum = admin.AddMoved(sum, m)
		}
	}
	if diff := cmp.Diff(want, sum); diff != "" || uint64(parts) != whole.Chain.Height {
		t.Errorf("%d parts (-want +got):\n%s", parts, diff)
	}

	since := whole.Until.Store().String() // nothing has moved after it
	if none := c.done("GET", "/admin/v1/report/moved?tenant=aevion&since="+since, ""); string(none) != `{"moved":[]}` {
		t.Errorf("after the report: %s", none)
	}
}
