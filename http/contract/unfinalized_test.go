package contract

import (
	"net/http"
	"testing"

	"coffer/http/api"
)

// walkUnfinalized asks a node on the data of release 0.6 for the route that needs version 7.
func walkUnfinalized(t *testing.T, c *apiContract) {
	n, root := startAtGuardLevel4(t)
	key, err := root.CreateLedger(t.Context(), "unfinalized", "UTC")
	if err != nil {
		t.Fatal(err)
	}
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, n.URL()+"/ledger/v1/webhooks/any/take-over", nil)
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("Authorization", "Bearer "+key.Key)
	road := apiRoad{t: t, contract: c, node: n}
	for _, e := range c.endpoints {
		if e.name == "POST /ledger/v1/webhooks/{id}/take-over" {
			road.refused(e, request, "", api.CodeNotFinalized)
		}
	}
}
